import { describe, expect, it, test } from "vitest"
import { advance, compile, newShell, finishCommand, type Script, type ShellFiles } from "./index.ts"

/**
 * Runs a script with a few fake commands, and returns its output and exit code. The state goes through JSON between
 * commands, as it would through a checkpoint.
 */
function run(source: string, variables: Record<string, string> = {}, dialect: "sh" | "bash" = "sh"): string {
  const script = compile(source, dialect)
  if ("error" in script) return script.error
  const stored = new Map([
    ["/etc/a.conf", "1\n"],
    ["/etc/b.conf", "2\n"],
  ])
  const files: ShellFiles = {
    read: (path) => stored.get(path),
    list: (path) =>
      [...stored.keys()]
        .filter((file) => file.startsWith(`${path.replace(/\/$/, "")}/`))
        .map((file) => file.slice(path.replace(/\/$/, "").length + 1)),
    isDirectory: (path) => path === "/etc" || path === "/",
    write: (path, text) => (path.startsWith("/etc/") ? void stored.set(path, text) : "nonexistent directory"),
  }
  let state = newShell(variables)
  let output = ""
  for (let i = 0; i < 500; i++) {
    const progress = advance(script, JSON.parse(JSON.stringify(state)) as typeof state, files)
    state = progress.state
    output += progress.output.map(({ text }) => text).join("")
    if (progress.wants.type === "exit") return `${output}[${progress.wants.code}]`
    if (progress.wants.type !== "command") continue
    const [file, ...args] = progress.wants.argv
    const outcome =
      file === "printf"
        ? { code: 0, output: (args[0] ?? "").replaceAll("\\n", "\n"), errors: "" }
        : file === "echo"
          ? { code: 0, output: `${args.join(" ")}\n`, errors: "" }
          : file === "cat"
            ? {
                code: 0,
                output:
                  args.length > 0
                    ? args.map((each) => stored.get(each) ?? "").join("")
                    : (progress.wants.input ?? state.input),
                errors: "",
              }
            : file === "fail"
              ? { code: Number(args[0] ?? 1), output: "", errors: "failed\n" }
              : file === "true"
                ? { code: 0, output: "", errors: "" }
                : { code: 127, output: "", errors: `sh: ${file}: not found\n` }
    const settled = finishCommand(state, progress.wants, outcome, files)
    state = settled.state
    output += settled.output.map(({ text }) => text).join("")
    if (settled.wants.type === "exit") return `${output}[${settled.wants.code}]`
  }
  return `${output}…`
}

const scripts: readonly (readonly [script: string, outcome: string])[] = [
  ["echo one; echo two", "one\ntwo\n[0]"],
  ["fail 3", "failed\n[3]"],
  ["nonsense", "sh: nonsense: not found\n[127]"],
  ["true && echo yes || echo no", "yes\n[0]"],
  ["fail 2>/dev/null && echo yes || echo no", "no\n[0]"],
  ["! fail 2>/dev/null; echo $?", "0\n[0]"],
  ["exit 4; echo never", "[4]"],
  ["X=1; echo $X ${X} '$X' \"$X\" ${Y:-none} ${#X}", "1 1 $X 1 none 1\n[0]"],
  ["X='a  b'; echo $X; echo \"$X\"", "a b\na  b\n[0]"],
  ["X=report.tar.gz; echo ${X%.*} ${X%%.*} ${X#*.} ${X##*.}", "report.tar report tar.gz gz\n[0]"],
  ["i=0; while [ $i ]; do i=$((i+1)); echo $i; break; done", "sh: [: not found\n[0]"],
  [
    "i=0; while true; do i=$((i + 2)); case $i in 6) break;; 4) continue;; esac; echo $i; done; echo end $i",
    "2\nend 6\n[0]",
  ],
  ["for i in a 'b c' $L; do echo \"<$i>\"; done", "<a>\n<b c>\n<x>\n<y>\n[0]"],
  ["if fail 2>/dev/null; then echo a; elif true; then echo b; else echo c; fi", "b\n[0]"],
  ["if fail 2>/dev/null; then echo a; fi; echo $?", "0\n[0]"],
  ["until true; do echo never; done; echo done", "done\n[0]"],
  ["echo $(echo inner $(echo most)) end", "inner most end\n[0]"],
  ["X=$(fail 5 2>/dev/null); echo $?", "5\n[0]"],
  ["(X=2; echo $X); echo [$X]", "2\n[]\n[0]"],
  ["echo text > /etc/c; echo more >> /etc/c; cat /etc/c", "text\nmore\n[0]"],
  ["{ echo a; echo b; } > /etc/c; cat < /etc/c", "a\nb\n[0]"],
  ["echo x > /nowhere/c; echo $?", "sh: can't create /nowhere/c: nonexistent directory\n1\n[0]"],
  ["fail > /etc/c 2>&1; cat /etc/c", "failed\n[0]"],
  ["cat /etc/*.conf; echo /etc/*.none '/etc/*'", "1\n2\n/etc/*.none /etc/*\n[0]"],
  ["cat <<END\nhello $L\nEND", "hello x y\n[0]"],
  ["case hello in h*o) echo glob;; *) echo other;; esac", "glob\n[0]"],
  ["set -e; if fail 2>/dev/null; then :; fi; fail; echo never", "failed\n[1]"],
  ["cd /etc && pwd", "/etc\n[0]"],
  ["cd /none", "sh: cd: can't cd to /none: No such file or directory\n[2]"],
  ["echo $((2 + 3 * 4)) $((10 / 3)) $((1 < 2 ? 7 : 8))", "14 3 7\n[0]"],
  ["echo one; echo $((1 / 0)); echo never", "one\nsh: divide by zero\n[2]"],
  ["X='a b'; echo $((X + 1))", "sh: arithmetic syntax error\n[2]"],
  ["set -- a b; echo $# $2", "2 b\n[0]"],
  ["set -e; set +e; fail; echo on", "failed\non\n[0]"],
  ["set -x; echo on", "+ echo on\non\n[0]"],
  ["case b in [z-a]) echo never;; [!a-c]) echo never;; [a-c]) echo range;; esac", "range\n[0]"],
  [
    "case ']' in []x]) echo bracket;; esac; case a.c in a.c) echo dot;; esac; case abc in 'a*') echo never;; a?c) echo one;; esac",
    "bracket\ndot\none\n[0]",
  ],
  [
    "X=aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa; case $X in *a*a*a*a*a*a*a*a*a*a*a*a*a*a*a*b) echo never;; esac; echo soon",
    "soon\n[0]",
  ],
  [
    "X=ab; while true; do X=$X$X; done",
    "sh: out of memory: more than 1000000 characters in a word or variable are not simulated\n[2]",
  ],
  [
    'X=ab; while true; do set -- $X $X; X="$*$*"; done',
    "sh: out of memory: more than 1000000 characters in a word or variable are not simulated\n[2]",
  ],
  [
    "Y=ab; for i in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18; do Y=$Y$Y; done; X=$(while true; do echo $Y; done)",
    "sh: out of memory: more than 1000000 characters in a word or variable are not simulated\n[2]",
  ],
  ['f() { echo "$1-$#"; return 3; echo never; }; f a b; echo $?; f > /etc/c; cat /etc/c', "a-2\n3\n-0\n[0]"],
  ["f() { f; }; f", "sh: out of memory: more than 200 nested calls are not simulated\n[2]"],
  ["(exit 3); echo $?; X=$(echo a; exit 4); echo $X $?", "3\na 4\n[0]"],
  ['cat <<< "here $L"; fail &> /etc/c; cat /etc/c', "here x y\nfailed\n[0]"],
  ["cat <<END\n$(echo inner)\nEND", "inner\n[0]"],
  ["cd /etc; cd /; cd -; echo $OLDPWD", "/etc\n/\n[0]"],
  [
    "X='a  b'; [[ $X == a*b && ! $X != a* ]] && echo like; [[ $X == 'a*' ]] || echo quoted; [[ x == y || ( a == a ) ]]; echo $?",
    "like\nquoted\n0\n[0]",
  ],
  ["trap 'echo bye $?' EXIT; (exit 3); exit 4", "bye 4\n[4]"],
  ["trap 'echo failed; exit 0' EXIT; set -e; fail; echo never", "failed\nfailed\n[0]"],
  [
    "trap 'echo x' TERM 2; trap; trap - INT; trap",
    "trap -- 'echo x' INT\ntrap -- 'echo x' TERM\ntrap -- 'echo x' TERM\n[0]",
  ],
  ["exec > /etc/c; echo kept; cat /etc/c >&2", "kept\n[0]"],
  ["f() { exec echo $1; }; f last; echo never", "last\n[0]"],
]

describe("a script", () => {
  test.each(scripts)("%s", (script, outcome) => expect(run(script, { L: "x y" })).toBe(outcome))

  it("supports arrays in bash", () => {
    const script =
      'items=(foo "b a" $L); echo ${items[1]} ${items[$I]} ${#items[@]} $items; for i in "${items[@]}"; do echo "<$i>"; done'
    expect(run(script, { L: "x", I: "2" }, "bash")).toBe("b a x 3 foo\n<foo>\n<b a>\n<x>\n[0]")
    expect(run(script)).toBe('sh: syntax error: "(" is not simulated')
  })

  it("supports brace expansion in bash", () => {
    expect(
      run(
        "for i in {1..3}; do echo $i; done; echo a{b,'c d',{e,f}}$L {08..12..2} {c..a} '{1..2}' {1} {..a}",
        { L: "x" },
        "bash",
      ),
    ).toBe("1\n2\n3\nabx ac dx aex afx 08 10 12 c b a {1..2} {1} {..a}\n[0]")
    expect(run("echo {1..100000000}", {}, "bash")).toBe('bash: "{1..100000000}" is not simulated')
    expect(run("echo {1..3}")).toBe("{1..3}\n[0]")
  })

  it("that loops forever pauses, so that its caller regains control", () => {
    const files: ShellFiles = {
      read: () => undefined,
      list: () => [],
      isDirectory: () => false,
      write: () => undefined,
    }
    expect(advance(compile("while X=1; do Y=2; done") as Script, newShell({}), files).wants.type).toBe("pause")
  })

  it("with invalid syntax is rejected", () => {
    expect(compile("if true; then")).toMatchObject({ error: expect.stringMatching(/^sh: syntax error/) as string })
  })
})
