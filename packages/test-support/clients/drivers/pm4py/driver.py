"""Runs the Python examples of a guide, each of which defines `log`, and prints what pm4py discovers in each log as JSON."""
import contextlib
import io
import json
import runpy
import sys

import pm4py

results = {}
for path in sys.argv[1:]:
    with contextlib.redirect_stdout(io.StringIO()):
        log = runpy.run_path(path)["log"]
    follows, starts, ends = pm4py.discover_dfg(log)
    results[path] = {
        "cases": int(log["case:concept:name"].nunique()),
        "follows": {" > ".join(pair): int(count) for pair, count in follows.items()},
        "starts": list(starts),
        "ends": list(ends),
        "tree": str(pm4py.discover_process_tree_inductive(log)),
    }
print(json.dumps(results))
