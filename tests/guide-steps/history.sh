# shellcheck shell=bash

before_history() { serve_photos; }
