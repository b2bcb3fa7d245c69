"""Decides whether warnings fail a test, and whether a program that runs without the pytest plugin is a test."""

import os
import sys
import traceback

# Prefixes of the modules that run tests. Importing one is not enough, because other programs do that too.
_TEST_RUNNERS = ("_pytest.", "unittest.case.", "unittest.suite.", "doctest.", "behave.", "robot.running.")

_ON = ("1", "true", "yes", "on")
_OFF = ("", "0", "false", "no", "off")


def is_strict() -> bool:
    """An unknown value means strict, so that a typo cannot switch the checks off."""
    return _requested_word() not in _OFF


def is_judged_as_test() -> bool:
    """A fault that has tested nothing is an error in a test, which would pass falsely. Other programs must ask."""
    return is_strict() or _is_test_running()


def describe_unknown_value() -> str | None:
    if _requested_word() in _ON + _OFF:
        return None
    return f"Hearsay: strict mode must be true or false, but was '{_requested_word()}'. It counts as true."


def _requested_word() -> str:
    return os.environ.get("HEARSAY_STRICT", "").strip().lower()


def _is_test_running() -> bool:
    """Looks at all threads, because the asyncio API makes its calls on other ones."""
    return any(
        f"{getattr(frame.f_globals.get('__spec__'), 'name', '')}.".startswith(_TEST_RUNNERS)
        for innermost in sys._current_frames().values()
        for frame, _ in traceback.walk_stack(innermost)
    )
