#!/usr/bin/env bash
# Prints docker/kubernetes/kittenfs.yaml: this chart with its default values, for those who have only kubectl.
set -euo pipefail
echo "# Written by docker/helm/render.sh. docs/docker.md has the steps."
helm template kittenfs "$(dirname "${BASH_SOURCE[0]}")" | grep -v '^ *\(#\|$\)'
