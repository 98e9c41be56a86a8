# shellcheck shell=bash
# This page needs no steps between its code blocks.
