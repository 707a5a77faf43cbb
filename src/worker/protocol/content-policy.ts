// The content security policy of every document that Orrery writes. A document may load nothing but what its entry
// here allows. docs/teaching/hosting.md shows the union of the site's policies, and a test compares the two.

const directives = ["script", "style", "font", "img", "connect", "worker", "frame", "manifest"] as const

/** The sources of each kind of file. `script` becomes `script-src`. */
export type Policy = Readonly<Partial<Record<(typeof directives)[number], readonly string[]>>>

/** A policy that allows whatever one of these allows. */
const union = (...all: readonly Policy[]): Policy =>
  Object.fromEntries(directives.map((name) => [name, [...new Set(all.flatMap((policy) => policy[name] ?? []))]]))

export function policyText(policy: Policy): string {
  const allowed = directives.flatMap((name) => (policy[name]?.length ? `${name}-src ${policy[name].join(" ")}` : []))
  return ["default-src 'none'", ...allowed, "base-uri 'none'", "form-action 'none'"].join("; ")
}

export const policyTag = (policy: Policy): string =>
  `<meta http-equiv="Content-Security-Policy" content="${policyText(policy)}" />`

/** Puts the policy right after the document's encoding, because it covers only what follows it. */
export const withPolicy = (html: string, policy: Policy): string =>
  html.replace(/<meta charset=[^>]*>/, (encoding) => encoding + policyTag(policy))

const self = "'self'"
const inline = "'unsafe-inline'"

/** The hashes of the scripts in ui/tools/browser/frame-document.ts. Its test checks them. */
export const browserPaneScripts: readonly string[] = [
  "'sha256-x7P6aMLVRitUVmgzslmKW4w4IUSP2upeALGCpwz1Am0='",
  "'sha256-usOnIyNJyxbKBCKRk6Mec82/Tpy2LDyetf+fUP5cOww='",
  "'sha256-kgvXeY58BX8OC87+6mT/+dzddIQ6WN2gqTKej4mVZ7o='",
]

/** The document in which the Browser pane shows a simulated page. It loads nothing from a network. */
export const browserPanePolicy: Policy = {
  script: browserPaneScripts,
  style: [inline],
  font: ["data:"],
  img: ["data:"],
}

/** The React page and its worker. */
const application: Policy = {
  script: [self],
  style: [self, inline],
  font: [self, "data:"],
  img: ["data:", "blob:"],
  worker: [self, "blob:"],
}

/** In a sandboxed frame the worker is a blob, which inherits the frame's policy and may need WebAssembly. */
const blobWorker: Policy = { script: ["'wasm-unsafe-eval'"] }

/** The Browser pane inherits the policy of the page around it, so that page must allow its scripts too. */
const frame = union(application, browserPanePolicy)

/** The documents of a site. */
export const policies = {
  /** index.html also downloads lessons and manifests from other sites. */
  page: union(frame, { img: [self], connect: [self, "https:", "http:"], manifest: [self] }),
  frame,
  sandboxedFrame: union(frame, blobWorker),
  experimentFrame: union(application, blobWorker),
  /** Its live examples and figures need the embed's script, its frame and their files. */
  staticPage: {
    script: [self],
    style: [self],
    font: [self],
    img: [self, "data:"],
    connect: [self],
    worker: [self],
    frame: [self],
  },
  licenses: { style: [self], img: ["data:"] },
} as const satisfies Record<string, Policy>

/** What a server must allow if it sends a policy of its own. */
export const serverPolicy = (): Policy => union(...Object.values<Policy>(policies))

/** A figure in one file runs only its own script and style. */
export const figureFilePolicy = (scriptHash: string, styleHash: string): Policy => ({
  script: [`'${scriptHash}'`],
  style: [`'${styleHash}'`],
  img: ["data:"],
})

/** React's fast refresh is an inline script, and a policy that lists a hash ignores 'unsafe-inline'. */
export const whileDeveloping = (policy: Policy): Policy => ({
  ...union(policy, { connect: [self] }),
  script: [self, inline],
})
