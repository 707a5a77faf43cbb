import { expect, test } from "vitest"
import { isOpen } from "./open-input.ts"

test.each([
  "echo 'a",
  'echo "a',
  "echo a \\",
  "echo ${a",
  "echo $(b",
  "kubectl get pods |",
  "a &&",
  "for i in 1 2 3; do",
  "for i in 1 2",
  "while true; do\necho a",
  "if true; then",
  "(a",
  "{ a;",
  "f() {",
  "case x in",
  "kubectl apply -f - <<EOF",
  "cat <<EOF\nkind: Pod",
  "cat <<'END'\nEOF\nit's",
  "cat <<-EOF\n\tit's",
])("%j needs a continuation line", (text) => expect(isOpen(text)).toBe(true))

test.each([
  "",
  "echo a",
  "echo 'a\nb'",
  "echo a \\\\",
  "echo a \\\nb",
  "kubectl get pods | grep web",
  "for i in 1 2; do echo $i; done",
  "fi",
  "a; done",
  "a )",
  "kubectl logs <pod>",
  "echo a >",
  "if true; then a; done",
  "cat <<EOF\nkind: Pod\nEOF",
  "echo $((1<<2))",
  "cat <<< word",
  "echo '<<'",
])("%j is complete", (text) => expect(isOpen(text)).toBe(false))
