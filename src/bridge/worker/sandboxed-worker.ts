/**
 * Starts an engine worker in an iframe that has no origin. Such a frame cannot load a worker from a URL, but an inline
 * worker can import a script. The build emits the engine as such a script next to the page.
 */
export function startSandboxedWorker(): Worker {
  const urlOf = (file: string): string => JSON.stringify(new URL(file, location.href))
  const program = `self.quickJsScript = ${urlOf("sandboxed-quickjs.js")}; importScripts(${urlOf("sandboxed-engine.js")})`
  return new Worker(URL.createObjectURL(new Blob([program], { type: "text/javascript" })))
}
