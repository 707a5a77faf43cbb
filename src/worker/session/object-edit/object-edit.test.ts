import { beforeEach, expect, test } from "vitest"
import { LaptopScript } from "../../../dev/testing/laptop-script.ts"
import type { ObjectEditAnswer, ObjectEditQuery } from "../../protocol/object-edit.ts"
import { answerObjectEdit } from "./object-edit.ts"

const first = new LaptopScript()
first.exec("kubectl create deployment web --image=nginx:1.27 --port=80; kubectl run solo --image=nginx:1.27")
const start = first.world.checkpoint()
let laptop = first
const rewind = (): void => void (laptop = new LaptopScript(start, first.entered))
beforeEach(rewind)

const web = "deployment/web"
const ask = (query: ObjectEditQuery): ObjectEditAnswer => answerObjectEdit(laptop.world.kernels[0]!, query)
const show = (target = web, at: readonly string[] = [], ...changes: readonly string[]): string =>
  ask({ wants: "manifest", target, at, changes }).text ?? "missing"

function apply(text: string, earlier = [show()], target = web): string {
  const answer = ask({ wants: "command", target, edit: { text, earlier } })
  return answer.problem ?? laptop.exec(answer.text ?? "")
}

test("shows an object as a lesson's change would leave it", () => {
  const at = ["spec", "template", "spec", "containers", "0"]
  const { text } = ask({ wants: "changed", target: web, at, change: "image: nginx:1.28\nports: null\nargs: [a]" })
  expect(text).toMatch(/- name: nginx\n +image: nginx:1.28\n +args:\n +- a\n$/)
  expect(show()).toContain("nginx:1.27")
})

test("shows an object as a person would write it", () => {
  expect(show()).toMatchInlineSnapshot(`
    "apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
      labels:
        app: web
      namespace: default
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
          - name: nginx
            image: nginx:1.27
            ports:
            - containerPort: 80
    "
  `)
  expect(show("deployment/absent")).toBe("missing")
})

test("shows the defaults that the task names", () => {
  expect(show(web, ["spec", "strategy"])).toContain("maxSurge: 25%")
  const container = show(web, "spec.template.spec.containers.0".split("."), "imagePullPolicy: Never\nresources: {a: 1}")
  expect(container).toContain("imagePullPolicy: IfNotPresent")
  expect(container).not.toContain("resources")
})

test("opens an empty mapping so that fields can be added under it", () => {
  const before = show(web, "spec.template.spec.containers.0.resources".split("."))
  expect(apply(before, [before])).toContain("no change")
  expect(apply(`${before}          limits: {cpu: 1}\n`, [before])).toContain("patched\n")
})

test("removes a field, keeps what others changed meanwhile, and can undo an applied change @medium", () => {
  const before = show()
  const edited = before.replace(/ +ports:\n.*\n/, "")
  laptop.exec("kubectl scale deployment web --replicas=2; kubectl set image deployment/web nginx=nginx:1.28")
  const others = show()
  expect(apply(edited, [before])).toContain("patched\n")
  expect(show()).toBe(edited.replace("replicas: 1", "replicas: 2").replace("1.27", "1.28"))
  apply(before, [before, edited])
  expect(show()).toBe(others)
})

test("applies an edit again after a rewind, in place of a hidden default", () => {
  const before = show()
  const edited = before.replace("  template:", "  strategy:\n    type: Recreate\n$&")
  expect(apply(edited)).toContain("patched\n")
  rewind()
  apply(edited, [before, edited])
  expect(show()).toBe(edited)
})

test("changes a Pod's image without touching its hidden, immutable fields", () => {
  const before = show("pod/solo")
  expect(apply(before.replace("1.27", "1.28"), [before], "pod/solo")).toContain("patched\n")
})

test.each([
  ["app: web", "app: other", "field is immutable"],
  ["replicas:", "replica:", "unknown field"],
  ["replicas: 1", "replicas: 2\n  replicas: 1", "Remove one"],
  ["replicas: 1", "replicas: [", "yaml"],
  ["name: web", "name: other", "name was changed"],
])("refuses to turn %j into %j", (from, to, message) => {
  expect(apply(show().replaceAll(from, to))).toContain(message)
})

test("restores a discarded kubectl edit onto the object as it is now", () => {
  const read = (): string => laptop.exec("kubectl get deployment web -o yaml").replace(/exit 0.*$/, "")
  const before = read()
  const edit = { earlier: [before], text: before.replace("1.27", "1.28") }
  laptop.exec("kubectl scale deployment web --replicas=2")
  const opened = read()
  const { text = "" } = ask({ wants: "restored", opened, edit })
  expect(text).toContain("nginx:1.28")
  expect(text).toContain(/resourceVersion.*/.exec(opened)?.[0])
  expect(ask({ wants: "restored", opened: text, edit })).toEqual({})
})
