# shellcheck shell=bash

before_events() { make_photos; }

before_events_see_the_event() { await grep -q '^s3:ObjectCreated' /run/output; }
