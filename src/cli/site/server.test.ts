import { expect, test } from "vitest"
import { siteHandler } from "./server.ts"

function get(url: string, accept: string, paths: readonly string[] = []) {
  const sent = { status: 0, type: "", body: "" }
  const response = {
    writeHead(status: number, headers: Record<string, string>) {
      Object.assign(sent, { status, type: headers["content-type"] })
      return response
    },
    end: (body: string) => void (sent.body = body),
  }
  const site = new Map(paths.map((path) => [path, Buffer.from("")]))
  siteHandler(() => site)({ method: "GET", url, headers: { accept } } as never, response as never)
  return sent
}

test.each([
  ["/absent", "./"],
  ["/absent?next=/a/b", "./"],
  ["/a/absent", "../"],
  ["/a/b/", "../../"],
])("the page for the wrong address %s links to %s", (url, root) => {
  expect(get(url, "text/html,*/*")).toEqual({
    status: 404,
    type: "text/html; charset=utf-8",
    body: expect.stringContaining(`<a class="run" href="${root}">`),
  })
})

test("a program gets a line of text instead", () => {
  expect(get("/absent.js", "*/*")).toEqual({ status: 404, type: "text/plain; charset=utf-8", body: "404 Not Found\n" })
})

test("that page links to the answers only if the site has them", () => {
  expect(get("/absent", "text/html").body).not.toContain('data-section="answers"')
  expect(get("/absent", "text/html", ["answers/index.html"]).body).toContain('data-section="answers"')
})
