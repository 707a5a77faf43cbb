import { expect, test } from "vitest"
import { LaptopScript } from "../../dev/testing/laptop-script.ts"

const manifest = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: fetched\n"
const url = "https://k8s.io/examples/fetched.yaml"

test("a typed command gets the text of a URL as an input, and any other command does not wait for one @medium", () => {
  const laptop = new LaptopScript()
  const run = laptop.enter(`kubectl apply -f ${url} && curl -sLO ${url} && cat fetched.yaml`, { shell: "typed" })
  for (let downloads = 0; downloads < 2; downloads++) {
    laptop.run(2)
    laptop.send({ type: "terminal/downloaded", run, text: manifest })
  }
  const scripted = laptop.enter(`kubectl apply -f ${url}`)
  laptop.run(2)
  expect(laptop.output(run)).toContain("configmap/fetched created\n")
  expect(laptop.output(run)).toContain(manifest)
  expect(laptop.output(scripted)).toContain("no internet access")
})

test("a well-known add-on comes from the laptop's copy, with a notice @medium", () => {
  const published = "https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml"
  const output = new LaptopScript().exec(`kubectl apply -f ${published}`, { shell: "typed" })
  expect(output).toMatch(/^Orrery: using \/opt\/addons\/published\/metrics-server.yaml in place of this URL\n/)
  expect(output).toContain("deployment.apps/metrics-server created\n")
})
