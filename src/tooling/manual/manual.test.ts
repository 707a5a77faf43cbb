import { existsSync, globSync, statSync } from "node:fs"
import { join } from "node:path"
import { describe, expect, test } from "vitest"
import { gapTopics, topicOfField, topicOfOutput } from "../../core/base/manual-topics.ts"
import { attachmentsOf } from "./files.ts"
import { commandsOf } from "./live-example.ts"
import { readManual } from "./manual.ts"
import { nameOfPage, pathOfPage, readText, repository } from "./sources.ts"
import { indexPath, renderPage, type Link } from "./page.ts"

const manual = readManual()
const filesMatching = (...patterns: string[]): string[] =>
  globSync(patterns, { cwd: repository }).map((path) => path.replaceAll("\\", "/"))

/** The Markdown that is read only on a Git host. */
const readmes = filesMatching(
  "{README,SECURITY}.md",
  "{lessons,archive,src/*}/README.md",
  "src/{dev,tooling,worker,world}/*/**/README.md",
  "e2e/{cases,compat,course,scoreboard,tour}/**/README.md",
  "e2e/reference/differences.md",
).map((path) => renderPage(path, readText(path)))

/** Files of the site that the build generates. */
const generated = ["public/licenses.html"]

function isBroken({ path, anchor }: Link): boolean {
  if (!existsSync(join(repository, path))) return !generated.includes(path)
  if (anchor === "") return false
  const page = [...manual.pages, ...readmes].find((each) => each.path === path)
  return page ? !page.headings.some((heading) => heading.anchor === anchor) : !readText(path).includes(`id="${anchor}"`)
}

function linkOfTopic(topic: string): Link {
  const [name = "", anchor = ""] = topic.replace(".html", "").split("#")
  return { path: name === "index" ? indexPath : pathOfPage(name), anchor }
}

describe("the manual", () => {
  test("lists every page once in its index", () => {
    const listed = manual.parts.flatMap(({ pages }) => pages.map(({ path }) => path))
    expect([indexPath, ...listed].toSorted()).toEqual(manual.pages.map(({ path }) => path).toSorted())
  })

  test("keeps each part in a folder of its own, and no two pages share a name", () => {
    const folders = manual.parts.map(({ pages }) => [
      ...new Set(pages.flatMap(({ path }) => /^docs\/(\w+)\//.exec(path)?.[1] ?? [])),
    ])
    expect(folders.filter((own) => own.length !== 1)).toEqual([])
    expect(new Set(folders.flat()).size).toBe(folders.length)
    expect(new Set(manual.pages.map(({ path }) => nameOfPage(path))).size).toBe(manual.pages.length)
  })

  test("has the target of every link and anchor", () => {
    const broken = [...manual.pages, ...readmes].flatMap(({ path, links }) =>
      links.filter(isBroken).map((link) => `${path} links to ${link.path}#${link.anchor}`),
    )
    expect(broken).toEqual([])
  })

  test.each(["learning", "teaching", "authoring", "contributing"])("has a described picture in %s.md", (guide) => {
    const page = manual.pages.find(({ path }) => path === pathOfPage(guide))
    expect(page?.html).toMatch(/<img src="pictures\/[\w-]+\.webp" alt="[^"]+"/)
  })

  test("publishes every picture, and they are small enough for the package", () => {
    const pictures = filesMatching("docs/pictures/*")
    expect(attachmentsOf(manual)).toEqual(expect.arrayContaining(pictures))
    const bytes = pictures.reduce((sum, path) => sum + statSync(join(repository, path)).size, 0)
    expect(bytes).toBeLessThan(500_000)
  })

  test("has every page and heading that the product links to", () => {
    const topics = filesMatching("src/ui/**/*.{ts,tsx}", "public/*.html").flatMap((path) =>
      [...readText(path).matchAll(/(?:<(?:ManualLink|Remark)\b[^>]*topic="|manualUrl\("|href="manual\/)([^"]+)"/g)].map(
        ([, topic = ""]) => topic,
      ),
    )
    expect(topics).toContain("images#stand-ins")
    expect([...topics, ...gapTopics()].filter((topic) => isBroken(linkOfTopic(topic)))).toEqual([])
  })

  test("explains cluster profiles on one page", () => {
    const explaining = manual.pages.filter(({ path }) => /\bprofiles? [123]\b/i.test(readText(path)))
    expect(explaining.map(({ path }) => path)).toEqual(["docs/reference/compatibility.md"])
  })

  // The name is not ours on the npm registry, and npx downloads a package that is not installed.
  test("and the product never suggest running Orrery from the registry @medium", () => {
    const texts = filesMatching("*.md", "{docs,lessons,public}/**/*.{md,html,yaml,txt,mjs}", "src/**/*.{ts,tsx}")
    const suggestion = /\b(?:npx|bunx|dlx|npm (?:exec|x|i|install))(?: +-(?!-no\b|-offline\b)[\w-]*)* +orrery(?![\w.-])/
    expect(texts.length).toBeGreaterThan(1_000)
    expect(texts.filter((path) => suggestion.test(readText(path)))).toEqual([])
  })
})

describe("a page", () => {
  test("has GitHub's anchors", () => {
    const { headings } = renderPage("docs/a.md", '# A\n## "Why?"\n## The kubelet\'s `--config`, & more\n## Why')
    expect(headings.map(({ anchor }) => anchor)).toEqual(["a", "why", "the-kubelets---config--more", "why-1"])
  })

  test("links to the site's files by relative addresses, and names other files", () => {
    const { html } = renderPage(
      "docs/a.md",
      "[b](b.md#c) [r](../public/embed.html) [s](../src/core/sim) [a](../ARCHITECTURE.md)",
    )
    expect([...html.matchAll(/href="(.*?)"/g)].map(([, href]) => href)).toEqual([
      "b.html#c",
      "../embed.html",
      "architecture.html",
    ])
    expect(html).toContain('<span class="source" title="src/core/sim, in')
  })

  test("shows HTML as text", () => {
    const { html } = renderPage("docs/a.md", "a <script>x</script> `<b>`\n\n<!-- list -->\n\n```html\n<i>\n```")
    expect(html).not.toMatch(/<(script|b|i|!--)\b/)
    expect(html).toContain("&lt;script&gt;x&lt;/script&gt; <code>&lt;b&gt;</code>")
  })

  test("splits a live example into the commands that a learner would enter", () => {
    expect(commandsOf("a; b\ncat <<END\nx\nEND\nc |\n  d   # fails\ne &")).toEqual([
      { text: "a; b\n", fails: false },
      { text: "cat <<END\nx\nEND\n", fails: false },
      { text: "c |\n  d   # fails\n", fails: true },
      { text: "e &", fails: false },
    ])
  })
})

test.each([
  [
    "Warning: spec.volumes[0].nfs: not simulated: no NFS server can run here",
    "kubectl apply -f a",
    "storage#simplifications",
  ],
  [
    "Warning: spec.hostUsers: not simulated: user namespaces are not created",
    "helm install a b",
    "simulation#fields-and-kinds",
  ],
  ["Orrery: the image example.com/a:1 is not simulated.", "kubectl run a", "images#stand-ins"],
  ["error: the flag --cascade is not simulated", "sudo kubectl apply --cascade", "kubectl#what-is-not-simulated"],
  ["jq: error: dates are not simulated", "kubectl get pods -o json | jq now", "terminal#commands"],
  ["ERROR: this SQL is invalid or not simulated: JOIN", "kubectl exec db -- psql", "images#programs"],
  ["Error: etcdctl txn is not simulated", "ssh control-plane etcdctl txn", "etcd#differences-from-a-real-etcd"],
  ["something is not simulated", "constructor", "simulation#by-area"],
])("links %s to its explanation", (line, command, topic) => {
  expect(topicOfOutput(line, command)).toBe(topic)
})

test("links the editor's note on an image to stand-ins", () => {
  expect(topicOfField("spec.containers[0].image: this image is not simulated")).toBe("images#stand-ins")
})
