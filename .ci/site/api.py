"""Adds a page for each public type of the components, which docfx makes of their documentation comments."""

import re
import shutil
import subprocess
from pathlib import Path

from mkdocs.structure.files import File

SITE = Path(__file__).parent
NAMESPACE = "RedisInfra.Components"
INDEX = "reference/api.md"

# The Markdown of each type by its name, as docfx has written it.
types = {}


def on_startup(command, dirty):
    """Runs docfx once, so that `mkdocs serve` stays fast when a page changes."""
    shutil.rmtree(SITE / "obj", ignore_errors=True)
    build = ["dotnet", "build", f"../../components/{NAMESPACE}", "-p:RunAnalyzers=false", "--verbosity", "quiet"]
    subprocess.run(build, cwd=SITE, check=True)
    built = subprocess.check_output([*build, "-getProperty:TargetDir"], cwd=SITE, text=True).strip()
    shutil.copytree(built, SITE / "obj/assemblies")

    # docfx leaves <value> out of its Markdown, but that element has the limits and the default.
    comments = SITE / f"obj/assemblies/{NAMESPACE}.xml"
    text = re.sub(r"(?s)</summary>\s*<value>(.*?)</value>", r" \1</summary>", comments.read_text(encoding="utf-8"))
    comments.write_text(text, encoding="utf-8")

    subprocess.run(["dotnet", "tool", "restore"], cwd=SITE, check=True)
    subprocess.run(["dotnet", "docfx", "metadata", "--warningsAsErrors"], cwd=SITE, check=True)
    pages = {file.stem.removeprefix(f"{NAMESPACE}."): file for file in SITE.glob(f"obj/api/{NAMESPACE}.*.md")}
    types.update({name: pages[name].read_text(encoding="utf-8") for name in sorted(pages)})


def on_config(config):
    """Puts the types below their index in the navigation."""
    items = [item for section in config.nav for pages in section.values() if isinstance(pages, list) for item in pages]
    item = next(item for item in items if INDEX in item.values())
    [title] = item
    item[title] = [{"All types": INDEX}, *({name: f"reference/api/{name}.md"} for name in types)]


def on_files(files, config):
    for name, markdown in types.items():
        files.append(File.generated(config, f"reference/api/{name}.md", content=for_mkdocs(markdown)))


def on_page_markdown(markdown, page, config, files):
    """Lists the types on their index, each with the first sentence of its summary."""
    if page.file.src_uri != INDEX:
        return markdown
    lists = {"Components": "", "Arguments": "", "Choices": ""}
    for name, text in types.items():
        summary = re.search(r"(?s)\.dll\s+(.*?\.)\s", with_links(text, folder="api/"))[1]
        lists[kind_of(text)] += f"- [`{name}`](api/{name}.md): {' '.join(summary.split())}\n"
    # The last paragraph only tells readers of the repository where the lists are.
    introduction = markdown.rpartition("\n\n")[0] + "\n"
    return introduction + "".join(f"\n## {title}\n\n{items}" for title, items in lists.items())


def kind_of(markdown):
    if "public enum " in markdown:
        return "Choices"
    return "Components" if "\nComponentResource ←" in markdown else "Arguments"


def for_mkdocs(markdown):
    markdown = with_links(markdown)
    markdown = re.sub(r"(?m)^(Namespace|Assembly): .*\n", "", markdown)
    # The constructor that the compiler adds has no documentation.
    markdown = re.sub(r"## Constructors\n\n### .*\n\n```csharp\n.*\(\)\n```\n(?=\s*(## |\Z))", "", markdown)
    # The declaration already shows the type. Only a link to one of our types adds something.
    markdown = re.sub(r"#### (?:Property|Field) Value\n\n (.*)\n", type_line, markdown)
    # What every object and every Pulumi resource inherits would hide our own members.
    markdown = re.sub(r"(?s)#### Inherited Members\n\n(.*?)(?:\n\n|\Z)", inherited_members, markdown)
    # A browser would take the type argument of Input<string> for a tag. docfx only escapes the closing bracket.
    return re.sub(r"(?m)^(?!public |protected ).*\\>.*$", with_escaped_brackets, markdown)


def with_links(markdown, folder=""):
    """Gives links the names of our pages, and resolves the references that docfx leaves as <xref>."""
    def link(reference):
        target = reference["uid"].removeprefix(f"{NAMESPACE}.").split("(")[0]
        if target in types:
            return f"[`{target}`]({folder}{target}.md)"
        owner, _, member = target.rpartition(".")
        if owner not in types:
            return f"`{member}`"
        # The values of an enum have no anchors, and the anchor of a method ends with its parameters.
        start = f"{NAMESPACE}.{target}".replace(".", "_")
        anchor = re.search(rf'<a id="({start}(?:_\w*)?)"', types[owner])
        return f"[`{member}`]({folder}{owner}.md{f'#{anchor[1]}' if anchor else ''})"

    markdown = re.sub(rf"\]\({NAMESPACE}\.(?!md)(\S+?\.md[^)]*)", lambda to: "](" + to[1].replace("\\", ""), markdown)
    markdown = re.sub(r"\bdocs/[\w/-]+\.md", lambda page: f"[{page[0]}](../../{page[0][len('docs/'):]})", markdown)
    return re.sub(r'<xref href="(?P<uid>[^"]+)"[^>]*></xref>', link, markdown)


def type_line(value):
    links = re.findall(r"\[[^\]]+\]\([\w.]+\.md\)", value[1])
    return f"See {', '.join(links)}.\n" if links else ""


def inherited_members(members):
    """One line for each base class."""
    links = {}
    for owner, member, target in re.findall(r"\[(\w+)\.([^\]]+)\]\(([\w.]+\.md#\w+)\)", members[1]):
        links.setdefault(owner, []).append(f"[`{member}`]({target})")
    lines = "".join(f"- From [{owner}]({owner}.md): {', '.join(own)}\n" for owner, own in links.items())
    return f"#### Inherited Members\n\n{lines}\n" if lines else ""


def with_escaped_brackets(line):
    return re.sub(r"<(?!a id=|/a>)", "&lt;", line[0])
