"""The build backend: setuptools, after the hearsay program has been built into the package."""

import importlib
import subprocess
import sys
from pathlib import Path
from typing import Any

_PROJECT = Path(__file__).resolve().parent
# An import statement would make the type checker need the stubs of setuptools.
_setuptools = importlib.import_module("setuptools.build_meta")


def build_wheel(wheel_directory: str, config_settings: Any = None, metadata_directory: str | None = None) -> str:
    _bundle_program()
    return str(_setuptools.build_wheel(wheel_directory, config_settings, metadata_directory))


def build_editable(wheel_directory: str, config_settings: Any = None, metadata_directory: str | None = None) -> str:
    _bundle_program()
    return str(_setuptools.build_editable(wheel_directory, config_settings, metadata_directory))


def build_sdist(sdist_directory: str, config_settings: Any = None) -> str:
    _bundle_program()
    return str(_setuptools.build_sdist(sdist_directory, config_settings))


def _bundle_program() -> None:
    """Builds the program in a checkout. Any other copy of this directory must have it already."""
    if sys.platform == "win32":
        sys.exit("Hearsay runs on Linux and macOS. On Windows, install it in WSL.")
    script = _PROJECT.parent / "bundle"
    if script.is_file() and (_PROJECT.parent.parent / "cli/stage").is_file():
        if subprocess.run([script, "python"], check=False).returncode != 0:
            sys.exit("The hearsay program could not be built. The lines above say why.")
    elif not (_PROJECT / "hearsay/dist/bin/hearsay").is_file():
        sys.exit(
            "This directory has neither the hearsay program nor its sources. Install from the whole repository:\n"
            '  pip install "git+URL#subdirectory=simulations/packages/python"'
        )
