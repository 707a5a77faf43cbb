import { expect, test } from "vitest"
import { faultLab } from "../../dev/testing/fault-lab.ts"
import { etcdSnapshot, objectAt } from "../../world/cluster/observe.ts"
import { objectFinder } from "../../world/cluster/served.ts"
import { checkText } from "./check-manifest.ts"

const cluster = faultLab()
cluster.command("kubectl create job once --image=busybox -- sleep 999; kubectl debug far --image=busybox; sleep 5")
cluster.command("kubectl create service loadbalancer public --tcp=80")
const { kernel } = cluster

const errorsIn = (text: string) =>
  checkText(text, {}, undefined, { findLive: objectFinder(kernel) })
    .documents.flatMap(({ problems }) => problems)
    .filter(({ severity }) => severity === "error")
    .map(({ path }) => path)

const textOf = (key: string) => JSON.stringify(objectAt(kernel, key))

test("no live object has an error @medium", () => {
  const keys = etcdSnapshot(kernel)?.changes.map(({ key }) => key) ?? []
  expect(keys).toContain("jobs/default/once")
  expect(keys.flatMap((key) => errorsIn(textOf(key)).map((path) => `${key}: ${path}`))).toEqual([])
})

test("an edit of a live object has only its own errors", () => {
  const edited = textOf("jobs/default/once")
    .replace('"backoffLimit":6', '"backoffLimit":-1')
    .replaceAll('"labels":{', '"labels":{"team":"a",')
  expect(errorsIn(edited)).toEqual(["spec.backoffLimit"])
})

test("a Service that gives up its load balancer may keep the fields that the API server drops", () => {
  const edited = textOf("services/default/public").replace('"type":"LoadBalancer"', '"type":"ClusterIP"')
  expect(errorsIn(edited)).toEqual([])
  expect(errorsIn(edited.replace(/"nodePort":\d+/, '"nodePort":30001'))).toEqual(["spec.ports[0].nodePort"])
})

test.each([
  ["jobs/default/once", "spec.selector"],
  ["pods/default/far", "spec.ephemeralContainers"],
])("a copy of %s in another namespace is validated as a new object", (key, path) => {
  expect(errorsIn(textOf(key).replace('"namespace":"default"', '"namespace":"other"'))).toContain(path)
})

test("the manifest of a deleted Job has one error, which says what to remove", () => {
  expect(checkText(textOf("jobs/default/once")).documents[0]?.problems).toMatchObject([
    { path: "spec.selector", hint: expect.stringContaining("Remove `spec.selector`") },
  ])
})

test.each(["controller-uid", "batch.kubernetes.io/controller-uid"])("a new Job must not keep the label %s", (key) => {
  const template = `{metadata: {labels: {${key}: abc}}, spec: {restartPolicy: Never, containers: [{name: a, image: nginx}]}}`
  const { documents } = checkText(`apiVersion: batch/v1\nkind: Job\nmetadata: {name: a}\nspec: {template: ${template}}`)
  expect(documents[0]?.problems).toMatchObject([{ severity: "error", hint: expect.stringContaining("every label") }])
})
