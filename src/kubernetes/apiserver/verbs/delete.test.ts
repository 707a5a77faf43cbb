import { expect, test } from "vitest"
import { plus, type Micros } from "../../../core/base/time.ts"
import { ApiWorld } from "../../../dev/testing/apiserver.ts"

const pods = "/api/v1/namespaces/default/pods"

test("a second request removes a Pod whose API server crashed between marking and removing it", () => {
  const api = new ApiWorld()
  api.account()
  const interrupted: string[] = []
  for (let micros = 500; micros <= 5_000; micros += 500) {
    const name = `pod-${micros}`
    const spec = { containers: [{ name, image: "nginx" }] }
    api.object("POST", pods, { apiVersion: "v1", kind: "Pod", metadata: { name }, spec })
    api.send("DELETE", `${pods}/${name}`)
    api.fault("kube-apiserver", "process/kill", plus(api.world.now, micros as Micros))
    api.run(5)
    if (api.object("GET", `${pods}/${name}`).metadata.deletionTimestamp !== undefined) interrupted.push(name)
    api.request("DELETE", `${pods}/${name}`)
    expect(api.request("GET", `${pods}/${name}`).status).toBe(404)
  }
  expect(interrupted).not.toEqual([])
})
