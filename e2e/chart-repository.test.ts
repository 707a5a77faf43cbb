// Helm against a chart repository on loopback, through the function that the page downloads with.
import { once } from "node:events"
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"
import { expect, onTestFinished, test } from "vitest"
import { createCluster } from "../src/library/cluster.ts"
import { download } from "../src/ui/tools/terminal/download.ts"

test("helm adds, searches, updates and installs from a repository on the web @slow", async () => {
  const served = new Map<string, Buffer>()
  const server = createServer(
    ({ url = "" }, response) => void response.writeHead(served.has(url) ? 200 : 404).end(served.get(url)),
  )
  await once(server.listen(0, "127.0.0.1"), "listening")
  onTestFinished(() => void server.close())
  const repository = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const cluster = await createCluster({
    nodes: 1,
    async download(url) {
      const result = await download(url)
      return "text" in result ? result.text : undefined
    },
  })
  async function run(line: string): Promise<string> {
    const { stdout, stderr } = await cluster.run(line)
    return stdout + stderr
  }
  async function publish(version: string): Promise<void> {
    await run(`helm package shop --version ${version} && helm repo index .`)
    for (const name of ["index.yaml", `shop-${version}.tgz`])
      served.set(`/${name}`, Buffer.from(await run(`base64 ${name}`), "base64"))
  }

  expect(await run(`helm repo add book ${repository}`)).toMatch(/not a valid chart repository[^]*drop it on this page/)
  await run("helm create shop")
  await publish("1.0.0")
  expect(await run(`helm repo add book ${repository}`)).toContain('"book" has been added')
  await publish("1.1.0")
  await publish("2.0.0-rc.1")
  expect(await run("helm search repo shop")).toMatch(/book\/shop\s+1\.0\.0/)
  expect(await run("helm repo update; helm install a book/shop; helm list")).toMatch(/deployed\s+shop-1\.1\.0/)
  expect(await run(`helm show chart shop --repo ${repository} --devel`)).toContain("version: 2.0.0-rc.1")
  expect(await run("helm pull book/other")).toContain("no chart name found")
  served.clear()
  expect(await run("helm install b book/shop")).toMatch(/failed to download.*drop the file on this page/)
})
