"""For minio-tests.sh: runs the functional tests of minio-py in the given directory, and goes on after a failure."""

import contextlib
import sys

sys.path.insert(0, sys.argv[1])
import tests


def run(test, *arguments, **named):
    try:
        with contextlib.redirect_stdout(sys.stderr):
            test({}, *arguments, **named)
        print("PASSED", test.__name__, sep="\t")
    except Exception as failure:
        print("FAILED", test.__name__, " ".join(repr(failure).split()), sep="\t")


# The suite's own function ends the run at a failure, and excuses status 501.
tests._call_test = run
tests.main()
