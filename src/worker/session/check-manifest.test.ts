import { readdirSync, readFileSync } from "node:fs"
import { describe, expect, it } from "vitest"
import { checkText } from "./check-manifest.ts"

/** The severity, path and message of every problem in a text. */
const problemsIn = (text: string): readonly string[] =>
  checkText(text).documents.flatMap(({ problems }) =>
    problems.map(({ severity, path, message }) => `${severity} ${path}: ${message}`),
  )

const pod = (spec: string, metadata = "name: a"): string =>
  `apiVersion: v1\nkind: Pod\nmetadata: {${metadata}}\nspec: {${spec}}`

const examples = new URL("../../../lessons/examples/", import.meta.url)

describe("validating a manifest", () => {
  it("marks the field that holds a malformed quantity", () => {
    const text = pod("containers: [{name: a, image: nginx, resources: {limits: {cpu: 500m, memory: 1GB}}}]")
    expect(checkText(text).documents[0]?.problems[0]?.path).toBe("spec.containers[0].resources.limits.memory")
  })

  it("accepts a declared image, and suggests it for a misspelt one", () => {
    const images = [{ name: "example.com/download:1", from: "nginx:1.27" }]
    const problemsWith = (image: string) =>
      checkText(pod(`containers: [{name: a, image: "${image}"}]`), {}, undefined, { images }).documents[0]?.problems
    expect(problemsWith("example.com/download:1")).toEqual([])
    expect(problemsWith("example.com/downlaod:1")).toMatchObject([{ hint: "Did you mean `example.com/download:1`?" }])
  })

  it.each(readdirSync(examples))("finds nothing wrong with the example %s", (file) => {
    expect(
      problemsIn(readFileSync(new URL(file, examples), "utf8")).filter((problem) => !problem.startsWith("info")),
    ).toEqual([])
  })

  it.each([
    [
      "an unknown field",
      pod("containers: [{name: a, image: nginx, foo: 1}]"),
      ['error spec.containers[0].foo: unknown field "spec.containers[0].foo"'],
    ],
    [
      "a wrong type",
      pod("containers: [{name: a, image: nginx, ports: [{containerPort: many}]}]"),
      [
        expect.stringMatching(
          /^error spec\.containers\[0\]\.ports\[0\]\.containerPort: json: cannot unmarshal string into Go struct field/,
        ),
      ],
    ],
    [
      "a wrong type in a later item of a list",
      pod("containers: [{name: a, image: nginx, env: [{name: A, value: db}, {name: B, value: 3000}]}]"),
      [expect.stringMatching(/^error spec\.containers\[0\]\.env\[1\]\.value: json: cannot unmarshal number/)],
    ],
    [
      "a bad name",
      pod("containers: [{name: a, image: nginx}]", "name: Web"),
      [expect.stringMatching(/^error metadata\.name: Invalid value: "Web": a lowercase RFC 1123 subdomain/)],
    ],
    ["a missing field", pod("containers: []"), ["error spec.containers: Required value"]],
    ["an unknown kind", "apiVersion: v1\nkind: Pods", ['error kind: no matches for kind "Pods" in version "v1"']],
    ["no kind", "metadata: {name: a}", ["error apiVersion: apiVersion not set", "error kind: kind not set"]],
    ["no object", "- a\n- b", ["error : invalid object to validate: a manifest must have apiVersion and kind"]],
    [
      "an unsimulated feature",
      pod("containers: [{name: a, image: nginx}], volumes: [{name: v, nfs: {server: a, path: /}}]"),
      ["info spec.volumes[0].nfs: not simulated: no NFS server can run here, so the mount fails"],
    ],
    [
      "a placeholder image",
      pod("containers: [{name: a, image: 'example.com/shop:1'}]"),
      [
        "info spec.containers[0].image: this image is not simulated: a placeholder runs instead, unless you push it or the lesson declares it",
      ],
    ],
    [
      "an object of a list",
      "apiVersion: v1\nkind: List\nitems:\n- {apiVersion: v1, kind: ConfigMap, metadata: {name: A_B}}",
      [expect.stringMatching(/^error items\[0\]\.metadata\.name: Invalid value/)],
    ],
    [
      "an error in a scenario",
      "apiVersion: orrery.dev/v1alpha1\nkind: Scenario\nmetadata: {name: a}\nspec: {timeline: [{name: b, at: 30, do: {say: c}}]}",
      ["error spec.timeline[0].at: must be a duration such as 90s or 2m, not 30"],
    ],
    [
      "a duplicate key",
      "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {a: '1', a: '2'}",
      [expect.stringMatching(/^warning : line 4: .*the last value is used$/)],
    ],
  ])("reports %s", (_, text, problems) => {
    expect(problemsIn(text)).toEqual(problems)
  })

  it("reports the line of a duplicate key", () => {
    const { documents } = checkText(
      "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n---\nkind: ConfigMap\napiVersion: v1\nmetadata: {name: b}\ndata:\n  a: '1'\n  a: '2'\n",
    )
    expect(documents[1]?.problems).toMatchObject([{ at: { line: 10, column: 3 } }])
  })

  it("numbers documents like kubectl, and reports their first lines and the position of a syntax error", () => {
    const checked = checkText(
      "---\n# nothing\n---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n---\nkind: [\n",
    )
    expect(checked.documents).toEqual([{ index: 0, line: 4, kind: "ConfigMap", name: "a", problems: [] }])
    expect(checked.syntax).toMatchObject({ line: 9 })
  })

  it("limits alias bombs and oversized input @slow", () => {
    const bomb = `a0: &a0 x\n${Array.from({ length: 12 }, (_, i) => `a${i + 1}: &a${i + 1} [${Array(9).fill(`*a${i}`).join(", ")}]`).join("\n")}`
    expect(checkText(bomb).syntax).toBeDefined()
    expect(checkText("a".repeat(10_000_000)).syntax).toMatchObject({ line: 1, column: 1 })
    expect(checkText("---\nkind: A\n".repeat(2_100)).documents).toHaveLength(2_000)
    const unknown = Array.from({ length: 300 }, (_, i) => `unknown${i}: 1`).join("\n")
    expect(
      checkText(`apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n${unknown}\n`).documents[0]?.problems,
    ).toHaveLength(100)
  })
})

it("reports problems in hostile input without side effects @slow", () => {
  const bomb = `a: &a [${"x,".repeat(50)}]\n${"bcdefgh"
    .split("")
    .map((key, i) => `${key}: &${key} [${`*${"abcdefgh"[i]},`.repeat(20)}]`)
    .join("\n")}`
  const scenario = (spec: string): string =>
    `apiVersion: orrery.dev/v1alpha1\nkind: Scenario\nmetadata: {name: a}\nspec: ${spec}`
  const texts = [
    bomb,
    "[".repeat(5_000),
    "x".repeat(10_000_001),
    "a: 1\n---\n".repeat(2_001),
    "apiVersion: v1\nkind: __proto__\nmetadata: {name: a}",
    "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n__proto__: {polluted: 1}\ndata: {__proto__: {polluted: '1'}}",
    scenario("{manifests: [constructor.yaml, __proto__.yaml]}"),
    scenario(`{goals: [{name: a, expect: "${"(".repeat(2_000)}"}]}`),
    scenario(`{params: {__proto__: {value: {polluted: 1}}}}`),
  ]
  for (const text of texts) {
    const { syntax, documents } = checkText(text, {})
    expect(syntax ?? documents.find(({ problems }) => problems.length > 0), text.slice(0, 60)).toBeDefined()
  }
  expect(({} as { polluted?: unknown }).polluted).toBeUndefined()
})
