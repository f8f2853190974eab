"""Lets MkDocs use the pages as they are written for GitHub."""

import os
import posixpath
import re
from pathlib import Path


def on_config(config):
    """Takes the navigation from the index: each heading is a section, and each item of a list is a page."""
    section = config.nav = [{"Home": "README.md"}]
    for line in Path(config.docs_dir, "README.md").read_text(encoding="utf-8").splitlines():
        if line.startswith("## "):
            section = []
            config.nav.append({line.removeprefix("## "): section})
        elif item := re.match(r"- \[(?P<title>.+?)\]\((?P<page>.+?)\)", line):
            section.append({item["title"]: item["page"]})


def on_page_markdown(markdown, page, config, files):
    """Fills in the site's URL, and points the links that leave docs to the released version of the repository."""
    if config.site_url:
        markdown = markdown.replace("https://OWNER.github.io/NAME/", config.site_url)
    folder = posixpath.dirname(f"docs/{page.file.src_uri}")
    sources = f"{config.repo_url or ''}/blob/{os.environ.get('GITHUB_REF_NAME', 'main')}"

    def resolve(link):
        path = posixpath.normpath(f"{folder}/{link['target']}")
        return link[0] if path.startswith("docs/") else f"]({sources}/{path})"

    return re.sub(r"\]\((?P<target>\.\./[^)]+)\)", resolve, markdown)
