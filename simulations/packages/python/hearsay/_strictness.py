"""Decides whether every fault without effect is an error.

It is one in a test, which would pass falsely. Any other program must ask for that.
"""

import os
import sys
import traceback

# Prefixes of the modules that run tests. Importing one is not enough, because other programs do that too.
_TEST_RUNNERS = ("_pytest.", "unittest.case.", "unittest.suite.", "doctest.", "behave.", "robot.running.")


def is_strict() -> bool:
    return is_requested() or _is_test_running()


def is_requested() -> bool:
    # An unknown value enables the option, so that a typo cannot switch a check off.
    return os.environ.get("HEARSAY_STRICT", "").strip().lower() not in ("", "0", "false", "no", "off")


def _is_test_running() -> bool:
    """Looks at all threads, because the asyncio API makes its calls on other ones."""
    return any(
        f"{getattr(frame.f_globals.get('__spec__'), 'name', '')}.".startswith(_TEST_RUNNERS)
        for innermost in sys._current_frames().values()
        for frame, _ in traceback.walk_stack(innermost)
    )
