"""Checks the links, jars and licence notices of the archive that is unpacked in RELEASE and was built into PACKAGES."""

import os
import re
import subprocess
from fnmatch import fnmatch
from pathlib import Path
from zipfile import ZipFile

import pytest

RELEASE = Path(os.environ["RELEASE"])
PACKAGES = Path(os.environ["PACKAGES"])
NOTICES = "THIRD-PARTY-NOTICES.txt"
JARS = ["hearsay-testkit.jar", "hearsay-virtual-time.jar"]


def test_no_link_is_dead():
    pages = [page for page in RELEASE.rglob("*.md") if "runtime" not in page.relative_to(RELEASE).parts]
    links = [(page, link) for page in pages for link in re.findall(r"]\(([^)#:\s]+)[)#]", page.read_text())]
    assert links
    assert [f"{page}: {link}" for page, link in links if not (page.parent / link).exists()] == []


@pytest.mark.parametrize("name", [*JARS, "hearsay-actors.jar"])
def test_a_restored_jar_has_the_entries_of_the_original(name, tmp_path):
    assert restore(name, RELEASE / "app", tmp_path / name).returncode == 0
    with ZipFile(tmp_path / name) as restored, ZipFile(original_of(name)) as original:
        assert restored.namelist() == original.namelist()
        assert [entry for entry in original.namelist() if restored.read(entry) != original.read(entry)] == []


def test_restoring_fails_if_a_library_is_missing(tmp_path):
    result = restore(JARS[0], RELEASE / "app/options", tmp_path / JARS[0])
    assert result.returncode == 1
    assert "Reinstall the package" in result.stderr


@pytest.mark.parametrize("name", JARS)
def test_a_jar_has_the_notices_and_bundles_only_listed_libraries(name):
    """ThirdPartyLicensesIT checks that each listed library has the notice that its licence requires."""
    with ZipFile(original_of(name)) as jar:
        assert jar.read(f"META-INF/{NOTICES}") == (RELEASE / NOTICES).read_bytes()
        bundled = {package for package in packages_in(jar) if not package.startswith("hearsay/")}
    listed_jars = re.findall(r"`([\w.*-]+\*)`", (RELEASE / "THIRD-PARTY.md").read_text())
    assert bundled
    for library in (RELEASE / "app/lib").iterdir():
        if any(fnmatch(library.name, pattern) for pattern in listed_jars):
            with ZipFile(library) as jar:
                bundled -= packages_in(jar)
    assert bundled == set()


def restore(name, app, jar):
    tool = [RELEASE / "runtime/bin/java", "-cp", RELEASE / "testkit/tools", "JarDelta"]
    delta = RELEASE / "testkit" / f"{name}.delta"
    return subprocess.run([*tool, "restore", app, delta, jar], capture_output=True, text=True, check=False)


def original_of(name):
    jars = PACKAGES.glob(name.removeprefix("hearsay-").replace(".jar", "-*.jar"))
    return next(jar for jar in jars if not jar.stem.endswith(("-sources", "-javadoc")))


def packages_in(jar):
    classes = (re.fullmatch(r"(?:META-INF/hearsay/\w+/)?(.+/)[^/]+\.class(?:data)?", name) for name in jar.namelist())
    return {match[1] for match in classes if match}
