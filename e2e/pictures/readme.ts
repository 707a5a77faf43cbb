// The README's pictures of the page: the first lesson's diagram in motion, and the path of a pasted manifest.
import { mkdirSync, rmSync, writeFileSync } from "node:fs"
import { EngineDriver } from "../support/engine-driver.ts"
import { waitForStableRendering } from "../support/page.ts"
import { encodeGif } from "./gif.ts"
import { newPage, type Setup } from "./pages.ts"
import { Recorder } from "./recorder.ts"

const framesFolder = "e2e/output/readme"

export async function recordFirstLesson(setup: Setup): Promise<void> {
  const path = "media/first-lesson.gif"
  const viewport = { width: 1500, height: 560 }
  const page = await newPage(setup, { viewport, reducedMotion: "no-preference" })
  const cluster = await EngineDriver.open(page, "./?lesson=start")
  const diagram = page.getByTestId("diagram-view")
  const recorder = await Recorder.attach(cluster, diagram)
  await recorder.record(2_500)
  await recorder.click(diagram.getByRole("button", { name: "Delete Pod" }))
  await recorder.recordUntil(page.getByText("The shop is still up.").first())
  await recorder.record(1_500)
  await page.close()

  rmSync(framesFolder, { recursive: true, force: true })
  mkdirSync(framesFolder, { recursive: true })
  for (const [index, { png }] of recorder.stills.entries())
    writeFileSync(`${framesFolder}/${String(index).padStart(3, "0")}.png`, png)
  writeFileSync(path, await encodeGif(setup.browser, recorder.stills))
  console.log(`Wrote ${path}. Its frames are in ${framesFolder}/`)
}

/** The Service's selector lacks a letter. */
const manifest = `apiVersion: v1
kind: Service
metadata: {name: shop}
spec:
  selector: {app: shp}
  ports: [{port: 80}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  selector:
    matchLabels: {app: shop}
  template:
    metadata:
      labels: {app: shop}
    spec:
      containers:
      - name: web
        image: nginx:1.27`

export async function drawPastedManifest(setup: Setup): Promise<void> {
  const path = "media/manifest-path.png"
  const page = await newPage(setup, { viewport: { width: 1120, height: 620 } })
  await page.goto("./?page=test")
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"])
  await page.evaluate((text) => navigator.clipboard.writeText(text), manifest)
  await page.getByTestId("test-editor").locator(".view-lines").click()
  await page.keyboard.press("ControlOrMeta+v")
  await page.getByTestId("path").getByRole("button", { name: "Line 5" }).waitFor()
  await page.getByTestId("test-verdict").click()
  await page.mouse.move(0, 0)
  await waitForStableRendering(page)
  await page.screenshot({ path, clip: { x: 0, y: 0, width: 1120, height: 450 } })
  await page.close()
  console.log(`Wrote ${path}`)
}
