import { describe, expect, test } from "vitest"
import { parse, parseAllDocuments } from "yaml"
import { withVariable } from "./set-variable.ts"

const web = { kind: "Deployment", name: "web", namespace: "default", container: "app" }
const set = (text: string, value: string | undefined, target = web): string =>
  withVariable(text, target, "ORRERY_CALLS", value)

const deployment = `# The front end.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web # not "www"
spec:
  template:
    spec:
      initContainers:
      - name: wait
        image: busybox
      containers:
      - name: app
        image: 'example.com/web:1'
        env:
        # Where the films are.
        - name: FILMS_URL
          value: "http://films"   # port 80

        ports: [{containerPort: 8080}]
`
const entry = "        - name: ORRERY_CALLS\n          value: db:5432\n"
const edited = deployment.replace("# port 80\n", `# port 80\n${entry}`)
const variable = { name: "ORRERY_CALLS", value: "db:5432" }

describe("a variable", () => {
  test("is added, changed and removed, and every other line stays as it is", () => {
    expect(set(deployment, "db:5432")).toBe(edited)
    expect(set(edited, "db:5432=optional")).toBe(edited.replace("db:5432", "db:5432=optional"))
    expect(set(edited, undefined)).toBe(deployment)
  })

  test("keeps the comments on its own lines when it changes", () => {
    const commented = edited.replace("- name: ORRERY_CALLS", "- name: ORRERY_CALLS # for the simulator")
    expect(set(commented, "cache:6379")).toBe(commented.replace("db:5432", "cache:6379"))
  })

  test("replaces a reference", () => {
    const referring = edited.replace("value: db:5432", "valueFrom: {configMapKeyRef: {name: calls, key: web}}")
    expect(parse(set(referring, "db:5432"))).toEqual(parse(edited))
  })

  test("starts the list of an init container that has none, and leaves no empty list behind", () => {
    const wait = { ...web, container: "wait" }
    const added = set(deployment, "db:5432", wait)
    expect(parse(added)).toHaveProperty("spec.template.spec.initContainers.0.env", [variable])
    expect(set(added, undefined, wait)).toBe(deployment)
  })

  test.each(["8080", "no", "a:1,b:2=optional", "http://db/#top", "$&"])(
    "has the string %j as its value",
    (value: string) => {
      expect(parse(set(deployment, value), { version: "1.1" })).toHaveProperty(
        "spec.template.spec.containers.0.env.1.value",
        value,
      )
    },
  )
})

test.each([{ kind: "StatefulSet" }, { name: "we" }, { container: "proxy" }])(
  "a text without %j stays as it is",
  (other: Partial<typeof web>) => expect(set(deployment, "db:5432", { ...web, ...other })).toBe(deployment),
)

test.each(["", "web: [", "# web", "- web", deployment.replace("spec:\n", "spec: {\n")])(
  "the text %j, which has no such object, stays as it is",
  (text: string) => expect(set(text, "db:5432")).toBe(text),
)

test("of several documents, only that of the workload changes", () => {
  const service = "apiVersion: v1\nkind: Service\nmetadata: {name:   web}\n"
  const elsewhere = deployment.replace("metadata:\n", "metadata:\n  namespace: shop\n")
  const fileOf = (own: string): string => `---\n${service}\n--- # staging\n${elsewhere}---\n\n${own}\n---\n# The end.\n`
  expect(set(fileOf(deployment), "db:5432")).toBe(fileOf(edited))
})

test("a document changes although an earlier one begins with the same text", () => {
  const elsewhere = `${deployment.replace('metadata:\n  name: web # not "www"\n', "")}metadata:\n  name: web\n`
  const text = `${elsewhere}  namespace: shop\n---\n${elsewhere}`
  const lengths = parseAllDocuments(set(text, "db:5432")).map(
    (each) => each.toJS().spec.template.spec.containers[0].env.length,
  )
  expect(lengths).toEqual([1, 2])
})

test("CRLF line ends stay", () => {
  const crlf = (text: string): string => `kind: Service\n---\n${text}`.replaceAll("\n", "\r\n")
  expect(set(crlf(deployment), "db:5432")).toBe(crlf(edited))
  expect(set(crlf(edited), undefined)).toBe(crlf(deployment))
})

test.each(["", ", env: []", ", env: [{name: A, value: b}]"])("flow style with %j stays on its line", (env: string) => {
  const head = "kind: Deployment # flow\nmetadata: {name: web}\n"
  const changed = set(`${head}spec: {template: {spec: {containers: [{name: app${env}}]}}}\n`, "a:1,b:2")
  expect(parse(changed).spec.template.spec.containers[0].env.at(-1)).toEqual({ ...variable, value: "a:1,b:2" })
  expect([changed.startsWith(head), changed.split("\n").length]).toEqual([true, 4])
})

test.each([0, 2])("JSON with an indentation of %i stays JSON", (indent: number) => {
  const json = (text: string): string => JSON.stringify(parse(text), undefined, indent)
  expect(JSON.parse(set(json(deployment), "db:5432"))).toEqual(parse(edited))
  expect(JSON.parse(set(json(edited), undefined))).toEqual(parse(deployment))
})

test("a CronJob's variable is in the template of its Jobs", () => {
  const cronJob = (text: string): string => {
    const [head = "", spec = ""] = text.replace("Deployment", "CronJob").split(/^(?=spec:)/m)
    return `${head}spec:\n  schedule: "*/5 * * * *"\n  jobTemplate:\n${spec.replaceAll(/^(?=.)/gm, "    ")}`
  }
  expect(set(cronJob(deployment), "db:5432", { ...web, kind: "CronJob" })).toBe(cronJob(edited))
})

describe("a text that says more than the cluster", () => {
  test("keeps the entries that were typed and not yet applied", () => {
    const added = withVariable(edited, web, "ORRERY_CALLS", (written) => `${written},cache:6379`)
    expect(added).toBe(edited.replace("db:5432", "db:5432,cache:6379"))
  })

  test("is left alone if it has no namespace, and may be for a namesake", () => {
    const target = { ...web, namespace: "staging", hasNamesake: true }
    expect(withVariable(deployment, target, "ORRERY_CALLS", "db:5432")).toBe(deployment)
  })

  test("is left alone if its container gets its variables through a merge key", () => {
    const text = `kind: Deployment
metadata: {name: web}
base: &base {env: [{name: A, value: b}]}
spec:
  template:
    spec:
      containers:
      - name: app
        <<: *base
`
    expect(set(text, "db:5432")).toBe(text)
  })
})
