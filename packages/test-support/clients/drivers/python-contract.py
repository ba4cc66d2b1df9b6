"""Prints the operations of the installed `camunda-orchestration-sdk` as JSON, with the types that they send and expect.

It reads the generated sources, so it serves every version of that client. `client-contract.ts` describes the result.
"""

import ast
import json
import re
from importlib.util import find_spec
from pathlib import Path

PACKAGE = Path(find_spec("camunda_orchestration_sdk").origin).parent


def names_in(annotation):
    return re.findall(r"\w+", annotation)


def json_name(source, attribute):
    """`to_dict` says under which name an attribute is sent."""
    written = re.search(rf'"([^"]+)"(?:: |\] = ){attribute}\b', source)
    return written[1] if written else re.sub(r"_(.)", lambda letter: letter[1].upper(), attribute.rstrip("_"))


def model_of(source):
    """The name and the description of the class that a file of `models` declares."""
    declared = re.search(r"^class (\w+)(.*?):$(.*?)(?:^    (?:def |@)|\Z)", source, re.M | re.S)
    if declared is None:
        return []
    body = ast.parse(f"class Model:{declared[3]}\n    pass").body[0].body
    if "Enum" in declared[2]:
        return [(declared[1], {"values": [each.value.value for each in body if isinstance(each, ast.Assign)]})]
    properties = {}
    for each in (each for each in body if isinstance(each, ast.AnnAssign)):
        types = names_in(ast.unparse(each.annotation))
        name = "*" if each.target.id == "additional_properties" else json_name(source, each.target.id)
        properties[name] = {"types": types, "isRequired": "Unset" not in types and name != "*"}
    return [(declared[1], {"properties": properties})]


def operation_of(path):
    source = path.read_text("utf-8")
    route = re.search(r'"method": "(\w+)",\s*"url": "([^"]+)"', source)
    if route is None:
        return []
    parameters = re.search(r"def _get_kwargs\((.*?)\) -> ", source, re.S)[1]
    body = re.search(r"\bbody: ([^=,]+)", parameters)
    operation = {
        "route": f"{route[1].upper()} {route[2]}",
        "query": re.findall(r'params\["(\w+)"\] =', source),
        "request": names_in(body[1]) if body else [],
        "response": re.findall(r"response_2\d\d\w* = \(?\s*(\w+)\.from_dict", source),
    }
    return [(path.stem, operation)]


models = dict(each for path in PACKAGE.glob("models/*.py") for each in model_of(path.read_text("utf-8")))
operations = dict(each for path in sorted(PACKAGE.glob("api/*/*.py")) for each in operation_of(path))
print(json.dumps({"operations": operations, "models": models}))
