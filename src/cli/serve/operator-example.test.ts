import {
  ApiextensionsV1Api,
  AppsV1Api,
  CustomObjectsApi,
  KubeConfig,
  loadYaml,
  type V1CustomResourceDefinition,
} from "@kubernetes/client-node"
import { spawn } from "node:child_process"
import { readFileSync } from "node:fs"
import { expect, it, onTestFinished } from "vitest"
import { Serving } from "./fixtures/serving.ts"

const manifest = <T>(path: string): T => loadYaml<T>(readFileSync(`lessons/85-operators/${path}`, "utf8"))

it("runs the client-node operator from the documentation @slow", async () => {
  const serving = await Serving.start({ topology: { nodes: 1 }, speed: 20 })
  onTestFinished(() => serving.stop())
  const config = new KubeConfig()
  config.loadFromFile(serving.kubeconfig)
  const [apps, custom] = [config.makeApiClient(AppsV1Api), config.makeApiClient(CustomObjectsApi)]
  const shop = { namespace: "default", name: "shop" }
  const website = { group: "example.com", version: "v1", plural: "websites", ...shop }
  const definition = manifest<V1CustomResourceDefinition>("start/crd.yaml")
  await config.makeApiClient(ApiextensionsV1Api).createCustomResourceDefinition({ body: definition })
  await expect.poll(() => custom.listNamespacedCustomObject(website)).toMatchObject({ items: [] })

  const operator = spawn(process.execPath, ["docs/examples/website-operator.mjs", serving.kubeconfig], {
    stdio: "ignore",
  })
  onTestFinished(() => void operator.kill())
  await custom.createNamespacedCustomObject({ ...website, body: manifest("shop.yaml") })
  await expect.poll(() => custom.getNamespacedCustomObject(website)).toMatchObject({ status: { readyReplicas: 2 } })

  await apps.patchNamespacedDeployment({ ...shop, body: [{ op: "replace", path: "/spec/replicas", value: 5 }] })
  await expect.poll(() => apps.readNamespacedDeployment(shop)).toMatchObject({ spec: { replicas: 2 } })

  await custom.deleteNamespacedCustomObject(website)
  await expect.poll(async () => (await apps.listNamespacedDeployment(shop)).items).toEqual([])
})
