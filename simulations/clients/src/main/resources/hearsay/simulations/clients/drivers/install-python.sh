#!/bin/sh
# Creates the Python environment ./env with the given NAME==VERSION packages: from conda-forge if micromamba is
# installed, otherwise with pip.
set -eu
if command -v micromamba >/dev/null; then
    for package; do
        shift
        case $package in redis==*) package=redis-py${package#redis} ;; esac
        set -- "$@" "$package"
    done
    micromamba create -q -y -p "$PWD/env" --override-channels -c conda-forge python=3.11 "$@"
elif python3 -c 'import sys; sys.exit(sys.version_info < (3, 11))' && python3 -m venv env; then
    env/bin/pip install --quiet "$@"
else
    echo "Install micromamba, or Python 3.11 or newer with its venv module."
    exit 69
fi
