import { expect as baseExpect } from "@playwright/test"
import { decodeLink } from "../../src/worker/history/link.ts"
import type { Driver } from "./drivers.ts"
import { timeout } from "./timeout.ts"

// Firefox and WebKit render in software here, which is slow on a busy machine.
const expect = baseExpect.configure({ timeout: timeout(90) })

const deployment = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: nginx-deployment
spec:
  replicas: 3
  selector:
    matchLabels: {app: nginx}
  template:
    metadata:
      labels: {app: nginx}
    spec:
      containers:
        - name: nginx
          image: nginx:1.14.2
          ports: [{containerPort: 80}]
`

const testId = (id: string): string => `[data-testid=${id}]`

/** Boots a cluster, applies an nginx Deployment in the editor, waits for it in the terminal, and returns the share link. */
async function applyAndShare(driver: Driver, url: string): Promise<string> {
  const read = (selector: string, property = "textContent"): Promise<unknown> =>
    driver.evaluate(`document.querySelector(${JSON.stringify(selector)})?.${property} ?? ""`)
  await driver.open(new URL("licenses.html", url).href)
  await driver.evaluate(`localStorage.setItem("orrery.been-here", "yes")`)
  await driver.evaluate(`localStorage.setItem("orrery.draft", ${JSON.stringify(deployment)})`)
  await driver.open(url)
  await expect.poll(() => read(testId("elapsed"))).toMatch(/12:0[1-9]:\d\d/)
  await driver.click(testId("apply"))
  await expect.poll(() => read(testId("result"))).toContain("deployment.apps/nginx-deployment created")
  await expect.poll(() => read(".view-lines")).toContain("nginx-deployment")
  await driver.click(testId("tab-terminal"))
  await expect.poll(() => read(testId("terminal"), "dataset.ready")).toBe("true")
  // Git is a part of the engine that loads on demand.
  await driver.enter(".xterm textarea", "git init -q notes && kubectl rollout status deploy/nginx-deployment")
  await expect.poll(() => read(".xterm-rows")).toMatch(/successfully\srolled\sout/)
  await driver.click(testId("play"))
  await driver.click(testId("share-open"))
  await expect.poll(() => read(testId("share-link"), "value")).toContain("#orrery")
  return String(await read(testId("share-link"), "value"))
}

/** Runs the smoke test's steps, closes the browser and returns the share link. */
export async function deployNginx(driver: Driver, url: string): Promise<string> {
  try {
    return await applyAndShare(driver, url)
  } finally {
    await driver.close()
  }
}

/** Checks that `orrery replay` computed the history hash that the browser put in the link. */
export async function expectSameHistory(link: string, replayOutput: string): Promise<void> {
  const decoded = await decodeLink(link)
  if (!decoded.ok) throw new Error(decoded.error)
  expect(/^[0-9a-f]{8,}/m.exec(replayOutput)?.[0] ?? replayOutput).toBe(decoded.value.saved.hash)
}
