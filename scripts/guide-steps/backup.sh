# shellcheck shell=bash
# shellcheck disable=SC2034  # the page and test-guides.sh use the variables

before_backup() { serve_photos --plain-http; }

before_backup_restore() { kittenfs rm kv:photos/cat.jpg; }

before_backup_end() { kittenfs cat kv:photos/cat.jpg | cmp - cat.jpg; }
