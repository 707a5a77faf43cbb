import { expect, test } from "vitest"
import { GoTemplate } from "./execute.ts"
import { TemplateError } from "./nodes.ts"

const pod = {
  kind: "Pod",
  metadata: { name: "web", labels: { app: "shop", tier: "front" }, none: null },
  spec: {
    grace: 1_234_567,
    half: 0.5,
    secret: "c2VjcmV0",
    containers: [
      { name: "a", ports: [80, 443] },
      { name: "b", tty: true },
    ],
  },
}

/** Renders a template with the Pod. A parse or execution error is appended after "! ". */
function render(template: string, allowMissingKeys = true): string {
  try {
    const { text, problem } = new GoTemplate(template, { allowMissingKeys }).text(pod)
    return problem === undefined ? text : `${text}! ${problem}`
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error
    return `! ${error.message}`
  }
}

// The expected output is what the real kubectl prints for such templates.
test.each([
  [
    "{{.kind}} {{.metadata.labels}} {{.nosuch}} {{.metadata.none}} {{.nosuch.deeper}}",
    "Pod map[app:shop tier:front] <no value> <no value> <no value>",
  ],
  [
    "{{.spec.grace}} {{.spec.half}} {{.spec.containers}}",
    "1234567 0.5 [map[name:a ports:[80 443]] map[name:b tty:true]]",
  ],
  [
    "{{range .spec.containers}}{{.name}}{{if .tty}} with a terminal{{else}} without{{end}}, {{end}}",
    "a without, b with a terminal, ",
  ],
  ["{{range $i, $c := .spec.containers}}{{$i}}={{$c.name}} of {{$.metadata.name}};{{end}}", "0=a of web;1=b of web;"],
  [
    "{{range $k, $v := .metadata.labels}}{{$k}}={{$v}} {{else}}none{{end}}{{range .nosuch}}x{{else}}none{{end}}",
    "app=shop tier=front none",
  ],
  ["{{with $x := .metadata.name}}{{$x}}{{else}}none{{end}}{{with .nosuch}}x{{else}}none{{end}}", "webnone"],
  ["{{$n := 0}}{{range .spec.containers}}{{$n = .name}}{{end}}{{$n}}", "b"],
  [
    "{{range .spec.containers}}{{if .tty}}{{break}}{{end}}{{.name}}{{end}}{{range .spec.containers}}{{if .ports}}{{continue}}{{end}}{{.name}}{{end}}",
    "ab",
  ],
  ['a {{- /* nothing */ -}} b {{- " c" }} d', "ab c d"],
  ['{{if eq .kind "Node"}}n{{else if eq .kind "Job" "Pod"}}p{{else}}o{{end}}', "p"],
  [
    '{{index .metadata.labels "app"}} {{(index .spec.containers 0).name}} {{index .spec.containers 0 "ports" 1}} {{index .metadata "nosuch"}}',
    "shop a 443 <no value>",
  ],
  ['{{.spec.secret | base64decode | printf "%s|%6s|%-6s|%q" "x" "y" "z"}}', 'x|     y|z     |"secret"'],
  [
    '{{printf "%d %05d %.2f %v %t %x" 3 42 0.25 .metadata.labels true 255}}',
    "3 00042 0.25 map[app:shop tier:front] true ff",
  ],
  ['{{printf "%d %s" .kind}}{{printf "x" 1}}', "%!d(string=Pod) %!s(MISSING)x%!(EXTRA int64=1)"],
  [
    "{{len .spec.containers}} {{len .kind}} {{slice .kind 1 2}} {{not .nosuch}} {{and .kind 0 .x}} {{or .nosuch .kind}}",
    "2 3 o true 0 Pod",
  ],
  ['{{lt .spec.grace 3}} {{ge 3 3}} {{gt "b" "a"}} {{ne 1 2}} {{le 1.5 1.5}}', "false true true true true"],
  ['{{exists .metadata "labels" "app"}} {{exists . "metadata" "nosuch"}}', "true false"],
  ['{{html "<a>"}} {{urlquery "a b&c"}} {{print 1 2 "x" 3}} {{println "y"}}', "&lt;a&gt; a+b%26c 1 2x3 y\n"],
  ['{{define "x"}}<{{.}}>{{end}}{{template "x" .kind}}{{block "y" 1}}{{.}}{{end}}', "<Pod>1"],
  ["{{`raw\\n`}}{{\"tab\\t\"}}{{'a'}}", "raw\\ntab\t97"],
])("%s", (template, text) => {
  expect(render(template)).toBe(text)
})

test.each([
  [
    "{{index .spec.containers 5}}",
    'template: output:1:2: executing "output" at <index .spec.containers 5>: error calling index: index out of range: 5',
  ],
  [
    "{{.spec.containers.foo}}",
    'template: output:1:7: executing "output" at <.spec.containers.foo>: can\'t evaluate field foo in type interface {}',
  ],
  ["{{foo .spec}}", 'template: output:1: function "foo" not defined'],
  ["{{range .spec}}", "template: output:1: unexpected EOF"],
  ["{{end}}", "template: output:1: unexpected {{end}}"],
  ["{{if}}{{end}}", "template: output:1: missing value for if"],
  ["{{$x}}", 'template: output:1: undefined variable "$x"'],
  ["\n{{.a", "template: output:2: unclosed action"],
  ['{{"abc}}', "template: output:1: unterminated quoted string"],
  ['{{define "x"}}{{template "x"}}{{end}}{{template "x"}}', "template: x: exceeded maximum template depth (100)"],
])("%s is refused", (template, why) => {
  expect(render(template)).toBe(`! ${why}`)
})

test("without allowMissingKeys, a missing key is an error that follows the output so far", () => {
  expect(render("{{.kind}} {{.metadata.nosuch}}", false)).toBe(
    'Pod ! template: output:1:21: executing "output" at <.metadata.nosuch>: map has no entry for key "nosuch"',
  )
})
