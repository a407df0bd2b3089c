"""Words the JVM's messages for a Python program, which has keywords in place of flags."""

import re

# The keywords that take True
FLAGS = (
    "evaluation_wait",
    "flush_momentum",
    "keep_best",
    "logit_offset",
    "no_control",
    "no_plugin_checks",
    "no_progress",
    "overwrite",
    "resume_with_changes",
)
# The user's quoted text stays, and so does a command up to the end of its clause
_KEPT = r'"[^"\n]*"|(?:\bgarrison |\bbin/)[a-z]+ [^;\n]*'
_FLAG = r"(?<![\w/=.-])--(?P<name>[a-z][a-z0-9-]*)"
_NUMBER = r" (?P<number>-?\d+(?:\.\d+)?(?:e-?\d+)?)(?=[.,:;)]?(?:\s|$))"
_ADVISED = r"(?P<verb>\b(?:give|take|like|try|with) )"
# The options whose value is a name, which a message can tell from its own next word only by this
_NAMED = "aggregator|attacks?|pre-aggregators|optimizer|trainer|partition|metric|weights|codec"
_SPEC = rf"{_ADVISED}--(?P<option>{_NAMED}) (?P<spec>(?!(?:one|a|an|or|and) )[a-z][\w,:.-]*\w)"
_PARTS = re.compile(f"{_KEPT}|{_SPEC}|{_FLAG}(?:{_NUMBER})?")
_HELP = re.compile(r"(?:see (?:[a-z/]+ ){0,2}|[a-z/]+ )--help[^;\n]*")


def with_keywords(message: str) -> str:
    """Turns `--max-step 5` into `max_step=5`, and `--nb-workers` into `nb_workers`."""
    if "unknown option" in message:
        message = message.replace("unknown option", "unknown keyword")
        message = _HELP.sub("see help(garrison.simulate)", message)
    return _PARTS.sub(_reworded, message)


def _reworded(found: re.Match[str]) -> str:
    if found["option"]:
        return f'{found["verb"]}{found["option"].replace("-", "_")}="{found["spec"]}"'
    if not found["name"]:
        return found[0]
    keyword = found["name"].replace("-", "_")
    if keyword in FLAGS and not found["number"]:
        return f"{keyword}=True"
    return f"{keyword}={found['number']}" if found["number"] else keyword
