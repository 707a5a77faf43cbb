import { describe, expect, it, test } from "vitest"
import { LaptopScript } from "../../dev/testing/laptop-script.ts"

const laptop = new LaptopScript()

describe("a line on the laptop prints what a regular Linux system would", () => {
  test.each<readonly [line: string, said: string]>([
    ["echo a b | tr a-z A-Z", "A B\n"],
    ["printf 'b\\na\\nc\\n' | sort | head -2", "a\nb\n"],
    ["seq 5 | grep -v 3 | wc -l", "4\n"],
    ["seq 3 | sed -n 2p", "2\n"],
    ["seq 20 | sed -n '5,7p;$p'", "5\n6\n7\n20\n"],
    ["echo 'web 1/1 Running' | sed 's/Running/Ready/; s/^\\([a-z]*\\) /<\\1> /'", "<web> 1/1 Ready\n"],
    ["echo aaa | sed 's/a/b/2'", "aba\n"],
    ["printf 'a\\nb\\n' | sed -e '/a/d'", "b\n"],
    ["printf 'x y\\n' | sed -E 's/(x) (y)/\\2 \\1/'", "y x\n"],
    ["printf 'a:b:c\\nd:e\\n' | cut -d: -f2-", "b:c\ne\n"],
    ["echo hello | cut -c2-3", "el\n"],
    ["printf 'a\\na\\nb\\n' | uniq -c", "      2 a\n      1 b\n"],
    ["printf '10\\n9\\n2\\n' | sort -n", "2\n9\n10\n"],
    ["printf 'b 2\\na 10\\n' | sort -k2 -n", "b 2\na 10\n"],
    ["printf 'b,2\\na,10\\n' | sort -t, -k2,2nr", "a,10\nb,2\n"],
    ["printf 'b\\na\\nb\\n' | sort -u", "a\nb\n"],
    ["printf 'One\\ntwo\\n' | grep -i one", "One\n"],
    ["printf 'a1\\nb\\nc2\\n' | grep -n '[0-9]'", "1:a1\n3:c2\n"],
    ["printf 'a1 b2\\n' | grep -o '[a-z][0-9]'", "a1\nb2\n"],
    ["printf 'foo\\nfoobar\\n' | grep -w foo", "foo\n"],
    ["printf 'a.b\\naxb\\nBar\\n' | grep -e axb -e Bar", "axb\nBar\n"],
    ["echo a | grep '['; echo $?", "grep: Invalid regular expression\n2\n"],
    ["echo a | sed l", "sed: -e expression #1: the command l is not simulated\n"],
    ["echo a > f; sed -i.bak s/a/b/ f; cat f f.bak", "b\na\n"],
    ["echo 'a ab a,a' | grep -ow a", "a\na\na\n"],
    ["echo 'aaa bab' | sed -E 's/(a)(b?)/[\\2\\1]/2'", "a[a]a bab\n"],
    ["echo 'a1b22c' | awk -F '[0-9]+' '{ print $3 $1 }'", "ca\n"],
    ["printf 'a\\nb\\nc\\nd\\n' | grep -A1 b", "b\nc\n"],
    ["printf 'a\\nb\\nc\\nd\\n' | grep -B1 c", "b\nc\n"],
    ["seq 30 | grep -c 1", "12\n"],
    ["seq 30 | grep -m2 1", "1\n10\n"],
    ["echo 'a|b' | grep -E 'x|b' && echo yes", "a|b\nyes\n"],
    ["echo abc | grep -q x; echo $?", "1\n"],
    ["printf 'a b\\nc d\\n' | wc", "      2       4       8\n"],
    ["seq 10 | tail -n 2", "9\n10\n"],
    ["seq 10 | tail -n +9", "9\n10\n"],
    ["seq 10 | head -n -8", "1\n2\n"],
    ["echo aabbcc | tr -d b", "aacc\n"],
    ["echo aabbcc | tr -s a-c", "abc\n"],
    ["printf '%s=%03d\\n' a 1 b 22", "a=001\nb=022\n"],
    ["X='a  b'; echo $X; echo \"$X\"", "a b\na  b\n"],
    ["for i in 1 2 3; do echo n$i; done | tail -1", "n3\n"],
    ["i=0; while [ $i -lt 3 ]; do i=$((i+1)); echo $i; done", "1\n2\n3\n"],
    ["if [ -f web.yaml ]; then echo there; else echo not; fi", "there\n"],
    ["test -d /nowhere || echo none", "none\n"],
    ["echo $((7*6)) $((7/2)) $((7%4))", "42 3 3\n"],
    ['f() { echo "$1 $#"; return 4; }; f x y; echo $?', "x 2\n4\n"],
    ["echo one > t; echo two >> t; cat t; wc -l t; rm t", "one\ntwo\n2 t\n"],
    ["cat < web.yaml | head -1 | wc -l", "1\n"],
    ["cat nowhere 2>/dev/null; echo $?", "1\n"],
    ["cat nowhere", "cat: nowhere: No such file or directory\n"],
    ["ls nowhere", "ls: cannot access 'nowhere': No such file or directory\n"],
    ["cd nowhere", "bash: cd: nowhere: No such file or directory\n"],
    ["cat < nowhere", "bash: nowhere: No such file or directory\n"],
    ["echo x > /no/where", "bash: /no/where: No such file or directory\n"],
    ["nonsense", "bash: nonsense: command not found\n"],
    ["(cd /tmp; pwd); pwd", "/tmp\n/home/learner\n"],
    ["echo $(echo a; echo b)", "a b\n"],
    ["cat <<EOF\na $((1+1))\nEOF", "a 2\n"],
    ["cat <<< hi", "hi\n"],
    ["printf 'a 1\\nb 2\\n' | while read n v; do echo $v$n; done", "1a\n2b\n"],
    ["echo out; echo err >&2", "out\nerr\n"],
    ["{ echo a; echo b >&2; } 2>&1 | wc -l", "2\n"],
    ["false || echo no && echo yes", "no\nyes\n"],
    ["! false; echo $?", "0\n"],
    ["echo a b c | xargs -n1 echo x", "x a\nx b\nx c\n"],
    ["seq 2 | xargs -I{} echo '<{}>'", "<1>\n<2>\n"],
    ["echo 'a$&b' | xargs -I{} echo '<{}>'", "<a$&b>\n"],
    [
      `echo x | sed '${"s/x/xx/g;".repeat(40)}'; echo $?`,
      "sed: lines of more than 1000000 characters are not simulated\n4\n",
    ],
    ["seq 20000 | cat | wc -l", "20000\n"],
    ["seq 20000 | xargs -n1 echo " + "x".repeat(1_000), "xargs: argument line too long\n"],
    ["seq 5000 | tr -d '\\n' | xargs -Ix echo " + "x".repeat(5_000), "xargs: argument line too long\n"],
    ["echo kept | tee t1 | tr k K; cat t1; rm t1", "Kept\nkept\n"],
    ["sh -c 'echo $0 $1' a b", "a b\n"],
    ["mkdir -p d/e && touch d/e/f && ls d && rm -r d && ls d", "e\nls: cannot access 'd': No such file or directory\n"],
    ["cp web.yaml w2 && mv w2 w3 && ls w3; rm w3", "w3\n"],
    ["X=report.tar.gz; echo ${X%%.*} ${X##*.} ${Y:-none} ${#X}", "report gz none 13\n"],
    ["export X='a b' Y=$((1+1)); echo \"$X\" $Y", "a b 2\n"],
    ["case abc in a*) echo A;; *) echo other;; esac", "A\n"],
    ["true; echo $?; (exit 3); echo $?", "0\n3\n"],
    ["seq 3 | tac | tr '\\n' ' '", "3 2 1 "],
    ["echo abc | rev", "cba\n"],
    ["cd /tmp; cd ~; pwd; echo ~/a '~/b' c~ \"~\"", "/home/learner\n/home/learner/a ~/b c~ ~\n"],
    ["X=~/t; echo $X; cat <<EOF\n~/t\nEOF", "/home/learner/t\n~/t\n"],
    ["echo hunter2 | base64; echo aHVudGVyMgo= | base64 -d", "aHVudGVyMgo=\nhunter2\n"],
    [
      "seq 30 | base64 | wc -l; seq 30 | base64 -w0 | wc -l; echo 'aGk%' | base64 -d; echo $?",
      "2\n0\nhibase64: invalid input\n1\n",
    ],
    ["echo $((2 + $(seq 3 | wc -l)))", "5\n"],
    ["basename /a/b.yaml .yaml; dirname /a/b.yaml", "b\n/a\n"],
    ["head -1 web.yaml config-map-env.yaml | grep -c '==>'", "2\n"],
    [
      "printf 'a\\n' > x1; printf 'b\\na\\n' > x2; grep a x1 x2; wc -l x1 x2; rm x1 x2",
      "x1:a\nx2:a\n 1 x1\n 2 x2\n 3 total\n",
    ],
  ])("%s @slow", (line, output) => expect(laptop.exec(line).replace(/exit \d+$/, "")).toBe(output))
})

describe("a shell on the laptop", () => {
  it("keeps its variables, directory, aliases and functions between lines, separately for each name", () => {
    laptop.exec("cd /tmp; X=5; alias hi='echo hello'; f() { echo f$X; }", { shell: "a" })
    expect(laptop.exec("pwd; hi; f; false", { shell: "a" })).toBe("/tmp\nhello\nf5\nexit 1 /tmp")
    expect(laptop.exec("echo $?; type hi k", { shell: "a" })).toBe(
      "1\nhi is aliased to `echo hello'\nk is aliased to `kubectl'\nexit 0 /tmp",
    )
    expect(laptop.exec('echo "[$X]"; pwd', { shell: "b" })).toBe("[]\n/home/learner\nexit 0 /home/learner")
    expect(laptop.exec('echo "[$X]"')).toBe("[]\nexit 0")
  })

  it("expands aliases at every command position, including inside substitutions", () => {
    laptop.exec("alias hi='echo hello'", { shell: "aliases" })
    const output = laptop.exec(
      'X=$(hi a); echo "$X $(echo b; hi c)"; for i in $(hi); do hi $i; done; echo hi $((1 + $(hi | wc -l)))',
      { shell: "aliases" },
    )
    expect(output).toBe("hello a b\nhello c\nhello hello\nhi 2\nexit 0 /home/learner")
  })

  it("prompts for the rest of an incomplete line, and reads typed input until EOF", () => {
    const run = laptop.enter("cat <<EOF | tr a-z A-Z", { shell: "c" })
    laptop.run(1)
    laptop.type(run, "one\n")
    laptop.type(run, "EOF\n")
    laptop.run(1)
    expect(laptop.output(run)).toBe("> > ONE\nexit 0 /home/learner")
    const reads = laptop.enter("read x; echo got $x; cat; echo end", { shell: "c" })
    laptop.run(1)
    laptop.type(reads, "first\n")
    laptop.run(1)
    expect(laptop.output(reads)).toBe("got first\n")
    laptop.type(reads, "more\n")
    laptop.run(1)
    laptop.type(reads, null)
    laptop.run(1)
    expect(laptop.output(reads)).toBe("got first\nmore\nend\nexit 0 /home/learner")
  })

  it("runs in simulated time, and can be interrupted with Ctrl-C at any point @medium", () => {
    const run = laptop.enter("while true; do kubectl get pods; sleep 1; done", { shell: "d" })
    laptop.run(5)
    expect(laptop.output(run).match(/No resources found/g)?.length).toBeGreaterThan(3)
    laptop.interrupt(run)
    laptop.run(1)
    expect(laptop.output(run)).toMatch(/exit 130 \/home\/learner$/)
    for (const line of [
      "while true; do X=1; done",
      "sleep inf | cat",
      "cat",
      "while true; do echo y; done | sleep 100",
      "sleep 1000 | grep x",
      "for i in",
      "X=$(sleep 50)",
    ]) {
      const other = laptop.enter(line, { shell: "d" })
      laptop.run(1)
      laptop.interrupt(other)
      laptop.run(1)
      expect(laptop.output(other), line).toMatch(/exit 130/)
    }
  })

  it("streams data through a pipe, and ends a writer whose reader has exited", () => {
    const run = laptop.enter("{ echo a; sleep 2; echo b; } | grep -n .", { shell: "e" })
    laptop.run(1)
    expect(laptop.output(run)).toBe("1:a\n")
    laptop.run(2)
    expect(laptop.output(run)).toBe("1:a\n2:b\nexit 0 /home/learner")
    expect(laptop.exec("while true; do echo y; done | head -2")).toBe("y\ny\nexit 0")
  })
})

describe("commands on the laptop", () => {
  it("kubectl reads files and pipes, and its output can be piped @medium", () => {
    expect(laptop.exec("kubectl apply -f config-map-env.yaml --dry-run=client -o name | wc -l")).toMatch(/^\d\nexit 0$/)
    expect(
      laptop.exec(
        "kubectl apply -f - <<EOF\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: piped}\ndata: {a: '1'}\nEOF",
      ),
    ).toBe("configmap/piped created\n#0 good\nexit 0")
    expect(laptop.exec("sed 's/nginx$/page/' web.yaml | k apply -f - | grep -c page", { shell: "f" })).toMatch(
      /^(#\d good\n)+\d\nexit 0/,
    )
    expect(laptop.exec("for p in $(kubectl get configmaps -o name | grep piped); do kubectl delete $p; done")).toBe(
      'configmap "piped" deleted from default namespace\nexit 0',
    )
    expect(
      laptop.exec(
        "kubectl get nodes --no-headers | tee nodes.txt | wc -l; cut -c1-6 nodes.txt | sort | uniq | tail -1",
      ),
    ).toBe("2\nnode-1\nexit 0")
    expect(laptop.exec("kubectl get pod nope || echo none", { shell: "f" })).toBe(
      'Error from server (NotFound): pods "nope" not found\nnone\nexit 0 /home/learner',
    )
  })

  it("vi opens the editor on a file, and saves the result", () => {
    const run = laptop.enter("vi notes.txt && cat notes.txt", { shell: "g" })
    laptop.run(1)
    expect(laptop.output(run)).toBe("[edit notes.txt: ]")
    laptop.edited(run, "kept\n")
    laptop.run(1)
    expect(laptop.output(run)).toBe("[edit notes.txt: ]kept\nexit 0 /home/learner")
  })

  it("watch clears the screen, prints its header and repeats", () => {
    const run = laptop.enter("watch -n 1 echo hello", { shell: "h" })
    laptop.run(2.5)
    laptop.interrupt(run)
    laptop.run(1)
    expect(laptop.output(run)).toMatch(
      /^(\[clear\]Every 1\.0s: echo hello {20,}laptop: \w+ \w+ +\d+ [\d:]+ UTC 2026\n\nhello\n){3}exit 130/,
    )
  })

  it("history and help list the entered lines and the available commands", () => {
    const run = laptop.enter("echo {a,b}\n", { shell: "remembers" })
    laptop.run(1)
    expect(laptop.output(run)).toMatch(/^a b\nexit 0/)
    const after = laptop.enter("history 2 | cat", { shell: "remembers" })
    laptop.run(1)
    expect(laptop.output(after)).toMatch(/^ +\d+ {2}echo \{a,b\}\n +\d+ {2}history 2 \| cat\nexit 0/)
    expect(laptop.exec("help")).toMatch(
      /^Use kubectl to work with the cluster[^]*\n {2}\[?alias [^]*kubectl[^]*watch[^]*exit 0$/,
    )
  })

  it("bash refuses a nested interactive shell, but runs a piped script", () => {
    const run = laptop.enter("bash; echo on; echo 'echo piped' | bash", { shell: "within" })
    laptop.run(1)
    expect(laptop.output(run)).toMatch(/^bash: nested interactive shells are not simulated: .*\non\npiped\nexit 0/)
  })

  it("curl sends requests and prints curl's error messages", () => {
    expect(laptop.exec("curl https://10.0.0.10:6443/version")).toMatch(
      /^curl: \(60\) SSL certificate problem: unable to get local issuer certificate\n[^]*exit 60$/,
    )
    expect(laptop.exec("curl -sk https://10.0.0.10:6443/version | grep major")).toBe('  "major": "1",\nexit 0')
    expect(laptop.exec("curl -sk -o /dev/null -w '%{http_code}\\n' https://10.0.0.10:6443/api/v1/pods")).toBe(
      "403\nexit 0",
    )
    expect(
      laptop.exec(
        'TOKEN=admin-token; curl -sk -H "Authorization: Bearer $TOKEN" https://10.0.0.10:6443/api/v1/namespaces/default | grep \'"kind"\'',
      ),
    ).toBe('  "kind": "Namespace",\nexit 0')
    expect(
      laptop.exec(
        "kubectl config view --raw --minify -o jsonpath='{.clusters[0].cluster.certificate-authority-data}' | base64 -d > ca.crt; curl -s --cacert ca.crt https://10.0.0.10:6443/version | grep major; curl --cacert web.yaml https://10.0.0.10:6443/version",
      ),
    ).toBe('  "major": "1",\ncurl: (77) error adding trust anchors from file: web.yaml\nexit 77')
    expect(laptop.exec("curl -sk https://10.96.0.1/version | grep major")).toBe('  "major": "1",\nexit 0')
    expect(laptop.exec("curl nowhere.example.com")).toBe(
      "curl: (6) Could not resolve host: nowhere.example.com\nexit 6",
    )
    expect(laptop.exec("curl http://10.0.0.10:81")).toMatch(
      /^curl: \(7\) Failed to connect to 10\.0\.0\.10 port 81 after \d+ ms: Could not connect to server\nexit 7$/,
    )
  })

  it("explain what is not simulated, and enforce the memory and disk limits @medium", () => {
    expect(laptop.exec("k9s")).toMatch(/^bash: k9s: not on this laptop: use kubectl\nexit 127$/)
    expect(laptop.exec("echo 3<> log")).toBe("bash: <> is not simulated, except for Bash's /dev/tcp\nexit 1")
    expect(
      laptop.exec("X=0123456789; for i in 1 2 3 4 5 6; do X=$X$X$X$X$X$X$X$X$X$X; done; echo $X > big", {}, 2),
    ).toContain("bash: out of memory")
    expect(laptop.exec("f() { f; }; f")).toBe(
      "bash: out of memory: more than 200 nested calls are not simulated\nexit 2",
    )
    expect(
      laptop.exec("printf %999999s > s1; for i in $(seq 70); do cp s1 u$i; done 2>&1 | tail -1; rm s* t* u*", {}, 5),
    ).toMatch(/No space left on device/)
  })

  it("kubectl edit reports an editor that is not simulated", () => {
    const laptop = new LaptopScript()
    const output = laptop.exec("KUBE_EDITOR=emacs kubectl edit configmap kube-root-ca.crt")
    expect(output).toContain("are not simulated: opening the built-in editor\n[edit /tmp/kubectl-edit-")
  })
})
