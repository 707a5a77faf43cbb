import { expect, test } from "vitest"
import { everything, openCluster } from "../../fixtures/diagram.ts"

const key = "pods/default/web"
const cards = { ...everything, parts: ["graph"], marks: { config: "all", storage: "all" } } as const

const podWith = (container: string, volumes = ""): string => `---
{ apiVersion: v1, kind: Pod, metadata: { name: web }, spec: { volumes: [${volumes}],
  containers: [{ name: web, image: "busybox:1.37", command: [sleep, "9999"], ${container} }] } }`

test("after a ConfigMap changes, only a mounted volume catches up @medium", async () => {
  const { run, look, object } = await openCluster({ nodes: 1 }, cards)
  const manifest = podWith(
    `env: [{ name: BANNER, valueFrom: { configMapKeyRef: { name: shop, key: banner } } }],
     volumeMounts: [{ name: v, mountPath: /config }, { name: v, mountPath: /etc/banner, subPath: banner }]`,
    "{ name: v, configMap: { name: shop } }",
  )
  const values = (): readonly unknown[] | undefined =>
    object(key)?.settings?.shown.map(({ name, content, isOutdated }) => [name, content, isOutdated])
  const [summer, winter] = ["Summer", "Winter"].map((text) => ({ type: "text", text }))
  await run("sleep 8; kubectl create configmap shop --from-literal=banner=Summer; kubectl apply -f -", 20, manifest)
  await look({ marks: { config: "faults" } })
  expect(values()).toBeUndefined()
  await run("kubectl patch configmap shop -p 'data: {banner: Winter}'", 100)
  expect(values()).toEqual([
    ["BANNER", summer, true],
    ["/config/banner", winter, false],
    ["/etc/banner", summer, true],
  ])
  expect(object("configmaps/default/shop")?.detail).toBe("banner: Winter")
  await look({ marks: { config: "faults" } })
  expect(values()).toHaveLength(2)
})

test("a Secret's value is never sent, even when a ConfigMap takes over its name @medium", async () => {
  const { run, object, diagram } = await openCluster({ nodes: 1 }, cards)
  const manifest = podWith(
    "envFrom: [{ configMapRef: { name: db } }, { secretRef: { name: db } }], volumeMounts: [{ name: v, mountPath: /db }]",
    "{ name: v, secret: { secretName: db } }",
  )
  const secret = "kubectl create secret generic db --from-literal=PASSWORD=hunter2"
  const configMap = "kubectl create configmap db --from-literal=PASSWORD=none"
  await run(`sleep 8; ${secret}; ${configMap}; kubectl apply -f -`, 20, manifest)
  expect(object(key)?.settings?.shown).toEqual([
    { type: "variable", name: "PASSWORD", content: { type: "secret" }, isOutdated: false },
    { type: "file", name: "/db/PASSWORD", content: { type: "secret" }, isOutdated: false },
  ])
  await run("kubectl delete secret db", 2)
  expect(object(key)?.settings?.shown[0]).toMatchObject({ name: "PASSWORD", isOutdated: true })
  expect(JSON.stringify(diagram)).not.toContain("hunter2")
})

test("a card lists a few files of each volume and of the writable layer, unless the run hides the machines @medium", async () => {
  const { run, look, page, object } = await openCluster({ nodes: 1 }, cards)
  const manifest = podWith("volumeMounts: [{ name: data, mountPath: /data }]", "{ name: data, emptyDir: {} }")
  await run("sleep 8; kubectl apply -f -", 20, manifest)
  await run("kubectl exec web -- touch /data/a /data/b /data/c /data/d /tmp/note", 2)
  expect(object(key)?.storage?.shown).toEqual([
    { type: "emptyDir", name: "data", files: { shown: ["a", "b", "c"], omitted: 1 } },
    { type: "layer", name: "", files: { shown: ["/tmp/note"], omitted: 0 } },
  ])
  page.send({ type: "knowledge", level: "API", run: null })
  await look()
  expect(object(key)).not.toHaveProperty("storage")
})
