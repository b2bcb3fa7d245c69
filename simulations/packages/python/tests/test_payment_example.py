"""Runs the first example of test-in-python.md, from its own text."""

import re
import subprocess
import sys
from pathlib import Path

import pytest


@pytest.mark.parametrize("server", ["model", "redis-server"])
def test_the_example_fails_until_it_is_fixed(tmp_path, monkeypatch, server):
    monkeypatch.setenv("HEARSAY_SERVER", server)
    guide = Path("test-in-python.md").read_text()
    source, fix = re.search(r"(?s)```python\n(.*?)```\s+It passes with `(.*?)`", guide).groups()

    def run(text):
        (tmp_path / "test_example.py").write_text(text)
        command = [sys.executable, "-m", "pytest"]
        return subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)

    assert "None == 'paid'" in run(source).stdout
    assert run(source.replace("return True", fix)).returncode == 0
