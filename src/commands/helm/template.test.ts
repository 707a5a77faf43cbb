import { describe, expect, test } from "vitest"
import { isInstalled, runInstalled, runOffline, type Files, type ToolResult } from "../../dev/testing/tools.ts"
import { helm } from "./helm.ts"
import { builtInUrl } from "./repository.ts"

const run = (files: Files, ...argv: readonly string[]): ToolResult => runOffline(helm({ argv }), files)

const chartWith = (template: string): Files => ({
  "app/Chart.yaml": `apiVersion: v2\nname: app\nversion: 1.2.3\nappVersion: "4.5"
dependencies:
- {name: part, version: 1.x, alias: first, import-values: [{child: shared, parent: imported}]}
- {name: part, version: 1.x, alias: second, condition: second.enabled}`,
  "app/values.yaml": `count: 2\nlarge: 1000000\nlist: [b, a]\nmap: {x: 1, "y": {z: true}}\nempty: null
text: "{{ .Release.Name }}!"\nglobal: {zone: east}\nfirst: {color: red}\nsecond: {enabled: false}\nimported: {kept: parent}`,
  "app/files/a.conf": "one\ntwo\n",
  "app/templates/_helpers.tpl":
    '{{ define "greet" }}hello {{ . }}{{ end }}{{ define "broken" }}{{ .Values.a.b }}{{ end }}',
  "app/templates/out.yaml": template,
  "app/charts/part/Chart.yaml": "apiVersion: v2\nname: part\nversion: 1.0.0",
  "app/charts/part/values.yaml": "color: blue\nsize: 1\nshared: {port: 80, kept: child}",
  "app/charts/part/templates/part.yaml": "kind: Part\n{{ .Chart.Name }}: {{ toJson .Values }}",
})

/** A template, its result, and flags. */
const expressions: readonly (readonly [string, string, ...string[]])[] = [
  [
    "{{ .Release.Name }} {{ .Release.Namespace }} {{ .Chart.AppVersion }} {{ .Template.Name }}",
    "demo shop 4.5 app/templates/out.yaml",
    "-n",
    "shop",
  ],
  [
    "{{ .Values.large }} {{ int .Values.large }} {{ kindOf .Values.count }} {{ eq .Values.count 2.0 }}",
    "1e+06 1000000 float64 true",
  ],
  ['{{ kindOf .Values.count }} {{ printf "%d" .Values.count }}', "int64 3", "--set", "count=3"],
  ['{{ printf "%d %s %v" .Values.count .Values.missing .Values.list }}', "%!d(float64=2) %!s(<nil>) [b a]"],
  [
    '[{{ .Values.missing }}] [{{ (.Values.missing).a }}] {{ .Values.missing | default "x" }} {{ hasKey .Values "empty" }}',
    "[] [] x false",
  ],
  ['{{ include "greet" "you" | upper }} {{ template "greet" 1 }} {{ tpl .Values.text . }}', "HELLO YOU hello 1 demo!"],
  ["{{ range $key, $value := .Values.map }}{{ $key }}={{ toJson $value }};{{ end }}", 'x=1;y={"z":true};'],
  [
    "{{ toJson .Values.map }}",
    '{"a.b":["1.5",7,true],"list":[null,{"k":"v,w"}],"y":{"z":true}}',
    "--set",
    "map.x=null,map.a\\.b={1.5,7,true},map.list[1].k=v\\,w",
  ],
  [
    "{{ toJson .Values.list }} {{ quote .Values.count }}",
    '[{"a":1}] "007"',
    "--set-json",
    'list=[{"a":1}]',
    "--set-string",
    "count=007",
  ],
  [
    "{{ toJson .Values.first }}",
    '{"color":"red","global":{"zone":"east"},"shared":{"kept":"child","port":80},"size":1}',
  ],
  [
    "{{ toJson .Values.second }}",
    '{"color":"blue","enabled":true,"global":{"zone":"east"},"shared":{"kept":"child","port":80}}',
    "--set",
    "second.enabled=true,second.size=null",
  ],
  ['{{ .Files.Lines "files/a.conf" }} {{ (.Files.Glob "files/*").AsSecrets }}', "[one two] a.conf: b25lCnR3bwo="],
  [
    '{{ .Capabilities.APIVersions.Has "apps/v1" }} {{ .Capabilities.KubeVersion.Minor }} {{ lookup "v1" "Secret" "a" "b" }}',
    "true 30 map[]",
    "--kube-version",
    "1.30.2",
  ],
  [
    '{{ range list ">=1.2-0" "~1.2" "^0.9" "1.x || 3" "<1.2.3" "1 - 2" ">1.2" }}{{ semverCompare . "v1.2.3" }} {{ end }}.',
    "true true false true false true false .",
  ],
  [
    '{{ trunc -2 "abcd" }} {{ title "a b-c" }} {{ snakecase "httpServerID" }} {{ trimAll "-" "--a-" }} {{ squote 1 }} {{ substr 1 3 "abcd" }}',
    "cd A B-C http_server_id a '1' bc",
  ],
  [
    '{{ regexReplaceAll "(a+)b" "aab ab" "${1}x" }} {{ regexSplit ",+" "a,,b,c" 2 }} {{ regexFindAll "[0-9]" "a1b2" -1 }} {{ (split "/" "a/b")._1 }}',
    "aax ax [a b,c] [1 2] b",
  ],
  [
    '{{ b64enc "é" }} {{ b64dec "w6k=" }} {{ sha256sum "a" | trunc 8 }} {{ base "a/b.c" }} {{ dir "a/b/c" }}',
    "w6k= é ca978112 b.c a/b",
  ],
  [
    '{{ add 1 "2" .Values.count }} {{ div 7 2 }} {{ addf 0.1 0.2 }} {{ max 1 5 }} {{ until 3 }} {{ round 1.256 2 }}',
    "5 3 0.3 5 [0 1 2] 1.26",
  ],
  [
    '{{ concat .Values.list (list "a") | uniq | sortAlpha | join "," }} {{ has "a" .Values.list }} {{ without .Values.list "a" }}',
    "a,b true [b]",
  ],
  [
    '{{ $d := dict "x" 0 "k" 5 }}{{ merge $d .Values.map | toJson }} {{ mustMergeOverwrite $d (dict "k" "") | toJson }} {{ dig "y" "q" 9 $d }}',
    '{"k":5,"x":1,"y":{"z":true}} {"k":"","x":1,"y":{"z":true}} 9',
  ],
  [
    '{{ (fromYaml "a: [1]").a }} {{ ternary 1 2 false }} {{ coalesce "" 0 "c" }} {{ date "Mon 2 Jan 2006" 86400 }} {{ randAlphaNum 9 | len }}',
    "[1] 2 c Fri 2 Jan 1970 9",
  ],
  [
    '{{ int "0755" }} {{ int "-0x10" }} {{ int "08" }} {{ int "2.0" }} {{ atoi "0755" }} {{ atoi "2.0" }}',
    "493 -16 0 2 755 0",
  ],
  ['{{ (fromJson "a: 1").Error }}', "invalid character 'a' looking for beginning of value"],
  ['{{ repeat 50000 "QUJD" | b64dec | len }} {{ b64dec "QUJDQ" }}', "150000 illegal base64 data at input byte 4"],
  ['{{ slice .Values.list 1 | len }} {{ list 2 "2" 1 2 | uniq }}', "1 [2 2 1]"],
  ['{{ if false }}{{ js "a" }}{{ end }}ok', "ok"],
  [
    '{{ $ca := genCA "a" 1 }}{{ (genSignedCert "b" nil (list "b") 1 $ca).Cert | trunc 22 }} {{ htpasswd "u" "p" | len }}',
    "-----BEGIN CERTIFICATE 62",
  ],
  [
    '{{ $u := urlParse "https://me@a.b:81/c%20d?e=f#g" }}{{ $u.hostname }} {{ $u.path }} {{ urlJoin $u }}',
    "a.b /c d https://me@a.b:81/c%20d?e=f#g",
  ],
  [
    '{{ seq 3 }},{{ seq 6 -2 2 }},{{ adler32sum "abc" }},{{ wrapWith 3 "|" "ab cdefg h" }},{{ -0x1.8p1 }}',
    "1 2 3,6 4 2,38600999,ab|cde|fg|h,-3",
  ],
  [
    '{{ toDate "2006-01-02" "2024-02-28" | dateModify "36h" | date "Jan 2 15" }} {{ duration "95" }} {{ durationRound "50h" }}',
    "Feb 29 12 1m35s 2d",
  ],
  [
    '{{ dict "a" .Values.list "m" .Values.map "t" (list (dict "k" 1)) | toToml | replace "\\n" "|" }}',
    'a = ["b", "a"]||[m]|  x = 1.0|  [m.y]|    z = true||[[t]]|  k = 1|',
  ],
  [
    '{{ dict "a" (list (dict "b" .Values.list "c" "x\\n- y")) "d" 1 | toYamlPretty | replace "\\n" "|" }}',
    "a:|  - b:|      - b|      - a|    c: |-|      x|      - y|d: 1",
  ],
  ["{{ toJson .Values.imported }}", '{"kept":"parent","port":80}'],
]

const failures: readonly (readonly [template: string, message: string])[] = [
  [
    "{{ .Values.a.b }}",
    'app/templates/out.yaml:1:10\n  executing "app/templates/out.yaml" at <.Values.a.b>:\n    nil pointer evaluating interface {}.b',
  ],
  ['{{ include "broken" . }}', 'error calling include:\napp/templates/_helpers.tpl:1:73\n  executing "broken"'],
  ['{{ include "absent" . }}', 'template: no template "absent" associated with template "gotpl"'],
  ['{{ template "absent" . }}', 'template "absent" not defined'],
  ['{{ required "x is needed" .Values.x }}', "execution error at (app/templates/out.yaml:1:3): x is needed"],
  ["{{ uper 1 }}", 'parse error at (app/templates/out.yaml:1): function "uper" not defined'],
  ["{{ if 1 }}", "unexpected EOF"],
  ["{{ .Values.count | b64enc }}", "wrong type for value; expected string; got float64"],
  ["{{ .Values.x | upper }}", "invalid value; expected string"],
  ["{{ nindent 4 }}", "wrong number of args for nindent: want 2 got 1"],
  ["{{ range .Values.count }}{{ end }}", "range can't iterate over 2"],
  ["a: b\n c: d", "YAML parse error on app/templates/out.yaml: error converting YAML to JSON: yaml: line 2"],
]

const inComment = (expression: string): Files => chartWith(`kind: Out\n# ${expression}\n`)

test.each(expressions)("%s", (expression, expected, ...flags) => {
  const { stdout, stderr } = run(inComment(expression), "template", "demo", "app", ...flags)
  expect(stderr).toBe("")
  expect(stdout).toContain(`\n# ${expected}\n`)
})

test.each<readonly [string, string]>([
  ...failures,
  ["{{ eq .Values.count 2 }}", "incompatible types for comparison: float64 and int"],
  ['{{ js "a" }}', 'the template function "js" is not simulated'],
  ['{{ define "loop" }}{{ include "loop" . }}{{ end }}{{ include "loop" . }}', "exceeded maximum template depth"],
  ['{{ $d := dict }}{{ set $d "d" $d | toYaml }}', "values at once are not simulated"],
  ["{{ $s := list 1 }}{{ range 40 }}{{ $s = list $s $s }}{{ end }}{{ $s }}", "values at once are not simulated"],
  ['{{ $s := repeat 1000000 "a" }}{{ range 1000 }}{{ $n := contains "b" $s }}{{ end }}', "steps are not simulated"],
  ['{{ repeat 9999 "\\n" | indent 99999 }}', "characters are not simulated"],
  ["{{ until 1000000000 }}", "not simulated"],
  ["{{ range 1000 }}{{ $l := until 100000 }}{{ end }}", "steps are not simulated"],
  ['{{ $s := "a" }}{{ range 40 }}{{ $s = cat $s $s }}{{ end }}', "steps are not simulated"],
  ['{{ printf "%999999999d" 1 }}', "a width above 1000000 is not simulated"],
  ['{{ printf "%.200f" 1.5 }}', "a precision above 100 is not simulated"],
  ["{{ slice (list 1 2) 1 5 }}", "slice index out of bounds"],
])("%s fails", (template, message) => {
  expect(run(chartWith(template), "template", "app")).toEqual({
    stdout: "",
    stderr: expect.stringContaining(message),
    exit: 1,
  })
})

const withSchema: Files = {
  ...inComment(""),
  "app/charts/part/values.schema.json": JSON.stringify({
    $schema: "http://json-schema.org/draft-06/schema#",
    definitions: { shade: { enum: ["light", "dark"] } },
    properties: {
      shade: { $ref: "#/definitions/shade" },
      kind: { $id: "#/properties/kind", const: "part" },
      weight: { $id: "#/properties/kind", exclusiveMinimum: 0 },
      size: { type: "integer", minimum: 1 },
      color: { enum: ["red", "blue"] },
      shared: { properties: { port: { type: "integer" }, kept: {} }, additionalProperties: false },
    },
  }),
}

const violations = [
  ["first.size=big", "- at '/size': got string, want integer"],
  ["first.size=0", "- at '/size': minimum: got 0, want 1"],
  ["first.color=pink", "- at '/color': value must be one of 'red', 'blue'"],
  ["first.kind=whole", "- at '/kind': value must be 'part'"],
  ["first.weight=0", "- at '/weight': exclusiveMinimum: got 0, want 0"],
  ["first.shade=grey", "- at '/shade': value must be one of 'light', 'dark'"],
  ["first.shared.prot=1", "- at '/shared': additional properties 'prot' not allowed"],
  ["first.shared.port=x", "- at '/shared/port': got string, want integer"],
] as const

test.each(violations)("a subchart's schema refuses %s", (value, message) => {
  expect(run(withSchema, "template", "app", "--set", value).stderr).toContain(`\nfirst:\n${message}\n`)
  expect(run(withSchema, "template", "app", "--set", value, "--skip-schema-validation").exit).toBe(0)
})

test("values cannot change JavaScript's prototypes", () => {
  const files = inComment('{{ .Values.constructor }}{{ toJson (index .Values "__proto__") }}')
  expect(run(files, "template", "app", "--set", "__proto__.leak=1").stdout).toContain('# {"leak":1}\n')
  expect("leak" in {}).toBe(false)
})

function starter(): Files {
  const files: Files = {}
  run(files, "create", "web")
  run(files, "package", "web")
  run(files, "pull", "redis", "--repo", builtInUrl, "--version", "1.x", "--untar")
  return files
}

const everything = [
  "--set",
  "ingress.enabled=true,autoscaling.enabled=true,podLabels.a=1,resources.limits.cpu=1,serviceAccount.create=false",
]

test("a new chart passes lint and renders the same from its archive @medium", () => {
  const files = starter()
  expect(run(files, "lint", "web", "redis", "--strict").stdout).toContain("2 chart(s) linted, 0 chart(s) failed")
  const { stdout } = run(files, "template", "a", "web", ...everything)
  expect(stdout.match(/(?<=^kind: )\w+/gm)).toEqual([
    "Service",
    "Deployment",
    "HorizontalPodAutoscaler",
    "Ingress",
    "Pod",
  ])
  expect(run(files, "template", "a", "web-0.1.0.tgz", ...everything).stdout).toBe(stdout)
  expect(run(files, "template", "redis").stdout).toContain("image: redis:7.4.5")
})

test("lint reports errors by file", () => {
  expect(run(chartWith("kind: Deployment\nmetadata: {name: A}"), "lint", "app")).toMatchObject({
    stdout: expect.stringMatching(
      /WARNING\] templates\/out.yaml: object name[^]*ERROR\] templates\/out.yaml: a Deployment must contain matchLabels/,
    ),
    stderr: "Error: 1 chart(s) linted, 1 chart(s) failed\n",
  })
})

test("dependencies are downloaded into charts/", () => {
  const dependency = `{name: redis, version: ^2.0.0, repository: "${builtInUrl}"}`
  const files = { "shop/Chart.yaml": `{apiVersion: v2, name: shop, version: 1.0.0, dependencies: [${dependency}]}` }
  expect(run(files, "template", "shop").stderr).toContain("missing in charts/ directory: redis")
  run(files, "dep", "up", "shop")
  expect(run(files, "template", "shop", "--set", "redis.replicaCount=4").stdout).toContain("replicas: 4")
})

test.each([
  ["repo add bitnami https://charts.bitnami.com/bitnami", `helm repo add bitnami ${builtInUrl}`],
  ["pull oci://registry.example/nginx", "oci://registry.example/nginx is not simulated"],
  [
    `show values node --repo ${builtInUrl}`,
    'the chart "node" is not simulated: the built-in repository has apache, nginx, redis',
  ],
  ["search hub nginx", "helm search hub is not simulated"],
  ["install a b --post-renderer x", "the flag --post-renderer is not simulated"],
])("helm %s reports that it is not simulated", (line, message) => {
  expect(run({}, ...line.split(" "))).toEqual({ stdout: "", stderr: expect.stringContaining(message), exit: 1 })
})

describe.skipIf(!isInstalled("helm", /Version:"v4\./))(
  "compared with the real helm (needs helm 4 on PATH)",
  { timeout: 30_000 },
  () => {
    const compare = (files: Files, ...argv: readonly string[]): void =>
      expect(run({ ...files }, ...argv)).toEqual(runInstalled("helm", argv, files))

    test.each(expressions)("%s", (expression, _, ...flags) =>
      compare(inComment(expression), "template", "demo", "app", ...flags),
    )

    test.each(violations)("a schema refuses %s", (value) => compare(withSchema, "template", "app", "--set", value))

    test.each(failures)("%s fails", (template) => compare(chartWith(template), "template", "app"))

    test.each([
      "template a web",
      `template a web-0.1.0.tgz ${everything.join(" ")}`,
      "template redis -s templates/service.yaml",
      "template web --set a",
      "lint web absent",
      "show all web",
      "install web",
      "upgrade web",
      "repo list",
    ])("helm %s", (line) => compare(starter(), ...line.split(" ")))
  },
)
