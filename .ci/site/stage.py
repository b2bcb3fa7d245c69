"""Writes a MkDocs project into the given directory, from the checkout in the working directory.

The project has the README and every file that it links to, directly or not, at its path in the checkout. The navigation
comes from the table in docs/README.md.
"""

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

INDEX = Path("docs/README.md")
EXAMPLES = Path("simulations/example")
LINK_TARGET = re.compile(r"(?<=]\()[^)#:\s]+(?=[)#])")
MERMAID = '\n<script src="{}"></script>\n<script>mermaid.run({{ querySelector: ".language-mermaid" }});</script>\n'


def main() -> None:
    project = Path(sys.argv[1])
    shutil.rmtree(project / "pages", ignore_errors=True)
    stage(Path("README.md"), project / "pages")
    configuration = {
        "site_name": "Hearsay",
        "docs_dir": "pages",
        "use_directory_urls": False,
        # The theme would load highlight.js from another site.
        "theme": {"name": "readthedocs", "highlightjs": False},
        "validation": {"anchors": "warn", "unrecognized_links": "warn", "omitted_files": "ignore"},
        "nav": navigation(),
    }
    (project / "mkdocs.yml").write_text(json.dumps(configuration))  # JSON is valid YAML.


def stage(path: Path, pages: Path) -> None:
    """Copies a file and the files that it links to. A directory becomes a page that lists its files."""
    copy = pages / page_for(path)
    if copy.exists() or not path.exists():  # MkDocs reports the dead link.
        return
    copy.parent.mkdir(parents=True, exist_ok=True)
    if path.is_file() and path.suffix != ".md":
        shutil.copy(path, copy)
        return
    text = list_files(path) if path.is_dir() else path.read_text()
    directory = page_for(path).parent
    if "```mermaid" in text:
        text += MERMAID.format(os.path.relpath("mermaid.min.js", directory))
    targets = {link: Path(os.path.normpath(directory / link)) for link in LINK_TARGET.findall(text)}
    copy.write_text(LINK_TARGET.sub(lambda link: os.path.relpath(page_for(targets[link[0]]), directory), text))
    for target in targets.values():
        stage(target, pages)


def page_for(path: Path) -> Path:
    return path / "files.md" if path.is_dir() else path


def list_files(directory: Path) -> str:
    command = ["git", "ls-files", "--cached", "--others", "--exclude-standard"]
    names = subprocess.check_output(command, cwd=directory, text=True).splitlines()
    # MkDocs leaves hidden files out.
    return f"# {directory}\n\n" + "".join(f"- [`{name}`]({name})\n" for name in names if "/." not in f"/{name}")


def navigation() -> list[dict[str, object]]:
    sections: list[dict[str, object]] = [{"Hearsay": "README.md"}]
    for topic, links in re.findall(r"(?m)^\| (.*?) \| (\[.*) \|$", INDEX.read_text()):
        sections.append({topic: [f"docs/{link}" for link in LINK_TARGET.findall(links)]})
    sections.append({"Example reports": [{page.stem: str(page)} for page in sorted(EXAMPLES.glob("*.html"))]})
    sections.append({"Project": ["CONTRIBUTING.md", "CHANGELOG.md", "SECURITY.md", "THIRD-PARTY.md"]})
    return sections


if __name__ == "__main__":
    main()
