// The rules that dependency-cruiser enforces in `npm run check`. src/tooling/check-imports.ts also rejects cycles.
import { engineGroups, layers, upwardImports } from "./layers.js"

const folders = (list, root = "src") => `^${root}/(${list.flat(Infinity).join("|")})/`
const engine = folders(engineGroups)
const actors = folders(["kubernetes", "commands", "machine/terminal", "machine/containers", "world/traffic"])
const test = "\\.test\\.tsx?$"

/** The rules that let each folder of `root` import only itself and the layers below it. */
function layerRules(root) {
  const exempt = root === "src" ? Object.keys(upwardImports) : []
  const ordered = layers[root].flatMap((layer, height) =>
    layer.map((name) => ({
      name: `layer-of-${name}`,
      comment: `${root}/${name}/ imports only from lower layers (see config/layers.js)`,
      from: { path: `^${root}/${name}/`, pathNot: [test, ...exempt] },
      to: { path: `^${root}/[^/]+/`, pathNot: folders([name, layers[root].slice(0, height)], root) },
    })),
  )
  const known = {
    name: "known-folders",
    comment: `Every folder of ${root}/ belongs to a layer (see config/layers.js)`,
    from: {},
    to: { path: `^${root}/`, pathNot: folders(layers[root], root) },
  }
  return [...ordered, known]
}

const directions = [
  ...Object.keys(layers).flatMap(layerRules),
  ...Object.entries(upwardImports).map(([file, allowed]) => ({
    name: "listed-upward-imports",
    comment: `Of the higher groups, ${file} imports only ${allowed}`,
    from: { path: file },
    to: { path: "^src/", pathNot: [folders(["core", "machine"]), allowed] },
  })),
  {
    name: "only-apiserver-imports-etcd",
    comment: "As in Kubernetes, only the API server and etcdctl talk to etcd; world/cluster/ connects them",
    from: {
      path: "^src/",
      pathNot: [
        folders(["kubernetes/etcd", "kubernetes/apiserver", "commands/etcdctl", "world/cluster", "dev/testing"]),
        ...Object.keys(upwardImports),
        test,
      ],
    },
    to: { path: "^src/kubernetes/etcd/" },
  },
  {
    name: "clients-use-the-network",
    comment: "Clients learn about a cluster only from its responses",
    from: {
      path: [folders(["kubectl", "helm", "etcdctl", "browser"], "src/commands"), "^src/world/traffic/"],
      pathNot: test,
    },
    to: { path: [folders(layers["src/kubernetes"].slice(1), "src/kubernetes"), "^src/machine/containers/"] },
  },
  {
    name: "commands-run-in-terminals",
    comment: "Scenarios and simulated users enter command lines, and do not call a tool's code",
    from: { path: folders(["scenarios", "traffic"], "src/world"), pathNot: test },
    to: { path: folders(layers["src/commands"].slice(1), "src/commands") },
  },
  {
    name: "serve-below-commands",
    comment: "The server does not depend on the command line that starts it",
    from: { path: "^src/cli/serve/", pathNot: test },
    to: { path: "^src/cli/", pathNot: "^src/cli/serve/" },
  },
  {
    name: "state-is-private",
    comment: "Actors share nothing: an actor's state.ts or x-state.ts is imported only by its own module",
    from: { path: "^src/([^/]+/[^/]+)", pathNot: test },
    to: { path: [`${actors}state\\.ts$`, `${actors}.*[/-]state\\.ts$`], pathNot: "^src/$1/" },
  },
  {
    name: "page-through-worker",
    comment: "The page reaches the engine only through the protocol and the worker's handle",
    from: { path: "^src/(ui|embed)/", pathNot: test },
    to: {
      path: "^src/",
      pathNot: [
        folders([
          "ui",
          "embed",
          "messages",
          "core/base",
          "teaching/answers",
          "teaching/practice",
          "worker/protocol",
          "worker/grading/sheets",
        ]),
        "^src/worker/session/(handle|start-worker|sandboxed-worker|visibility)\\.ts$",
        "^src/teaching/why/(contract|review/unused-work)\\.ts$",
        "^src/teaching/diagnosis/(cause|phrases)\\.ts$",
        "^src/teaching/lessons/(assignments|code-blocks|check/shown-code|content|done-for|direction|parts|progress|realign|renames|wording|standing|step-ids|step-title|task-text|giveaways|contract|experiment-answer|expressions|lesson-state|recap|rewind|completion|unaided|versions|choices|runs|labs/folder|labs/pitfalls|labs/run-details|panels/contract|translation/catalog)\\.ts$",
        // A link or a draft is read before the engine has loaded. This needs only the YAML parser.
        "^src/teaching/lessons/pin-profile\\.ts$",
        // Enter cannot wait for the worker. This function reads only the text and the built-in schemas.
        "^src/teaching/coach/manifest/new-line\\.ts$",
        "^src/teaching/coach/manifest/key-on-line\\.ts$",
        "^src/world/scenarios/(direction|findings/claim)\\.ts$",
      ],
    },
  },
  {
    name: "messages-run-in-the-page",
    comment: "The interface's text must not pull the worker into the page",
    from: { path: "^src/messages/", pathNot: test },
    to: { path: "^src/worker/", pathNot: "^src/worker/protocol/" },
  },
  {
    name: "practice-runs-in-the-page",
    comment: "The generators of practice material only write files, and must not pull the engine into the page",
    from: { path: "^src/teaching/practice/", pathNot: test },
    to: {
      path: "^src/",
      pathNot: [
        folders(["teaching/practice", "core/base"]),
        "^src/(core/api/yaml|core/sim/random|machine/shell/quote|world/scenarios/(diagnosis|direction|preserve/rules|script/written))\\.ts$",
        "^src/world/scenarios/(errata/correct|incident/pushed-objects)\\.ts$",
        "^src/core/(api/patch/(strategic-apply|patch-schema)|git/diff/lines)\\.ts$",
      ],
    },
  },
  {
    name: "tests-stay-below",
    comment: "A test of the engine may build whole clusters, but must not import the worker or the page",
    from: { path: `${engine}.*${test}|^src/dev/testing/` },
    to: { path: "^src/", pathNot: [folders([engineGroups, "dev/testing"]), "^src/tooling/test-tiers"] },
  },
  {
    name: "testing-is-for-tests",
    comment: "The product does not import test code",
    from: { path: "^src/", pathNot: `${test}|^src/dev/` },
    to: { path: `^src/dev/|${test}|^e2e/` },
  },
]

const packages = [
  {
    name: "engine-is-headless",
    comment: "The engine imports none of the page's libraries",
    from: { path: engine, pathNot: test },
    to: {
      path: "^node_modules/(react|react-dom|reactflow|@xyflow|@radix-ui|zustand|wouter|i18next|lucide-react|monaco-editor|monaco-yaml)/",
    },
  },
  {
    name: "no-node-in-engine-and-page",
    comment: "Node's modules belong to cli/, dev/, tooling/ and tests",
    from: { path: "^src/", pathNot: ["^src/(cli|dev|tooling)/", test] },
    to: { dependencyTypes: ["core"] },
  },
  {
    name: "types-of-kubernetes-only",
    comment: "kubernetes-models provides only types; its classes and validators stay out of the bundle",
    from: { path: "^src/" },
    to: { path: "^node_modules/kubernetes-models/", dependencyTypesNot: ["type-only"] },
  },
  {
    name: "one-way-to-indexeddb",
    comment: "Use ui/platform/key-value.ts, whose stores hold no lock while WebKit has frozen the page",
    from: { path: "^src/", pathNot: "^src/ui/platform/key-value.ts$" },
    to: { path: "^node_modules/idb-keyval/" },
  },
  {
    name: "no-tooling-in-product",
    comment: "The product is bundled with all that it imports, which must not include build or test tools",
    from: { path: "^src/", pathNot: [test, "^src/(dev|tooling)/"] },
    to: {
      path: "^node_modules/(vite|vitest|fast-check|playwright|@playwright|@axe-core|@kubernetes|@ngrok|@xterm/headless)/",
    },
  },
]

/** @type {import('dependency-cruiser').IConfiguration} */
export default {
  forbidden: [
    ...directions,
    ...packages,
    {
      name: "resolvable",
      comment: "Every import resolves",
      from: {},
      to: { couldNotResolve: true },
    },
  ].map((rule) => ({ severity: "error", ...rule })),
  options: {
    skipAnalysisNotInRules: true,
    doNotFollow: { path: "node_modules" },
    // Test output, which includes a built site, and users' programs.
    exclude: { path: "^e2e/output/|^e2e/compat/(0472ffac|709eb452|03a42e12|dbe7d2bd|2213c825)/" },
    // Import directions hold for types too. TypeScript 7 has no compiler API yet, so swc reads the files.
    parser: "swc",
    tsPreCompilationDeps: true,
    enhancedResolveOptions: {
      exportsFields: ["exports"],
      conditionNames: ["import", "types", "default"],
      extensions: [".ts", ".tsx", ".js", ".json"],
    },
  },
}
