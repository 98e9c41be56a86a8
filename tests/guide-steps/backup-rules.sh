# shellcheck shell=bash

before_backup_rules() { serve_photos --plain-http; }

before_backup_rules_end() { kittenfs cat kv:photos/cat.jpg | cmp - cat.jpg; }
