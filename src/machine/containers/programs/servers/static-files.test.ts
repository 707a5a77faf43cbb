import { expect, test } from "vitest"
import type { WebRequest } from "../../../net/web.ts"
import { serveFile, type DocumentRoot, type FileServerName } from "./static-files.ts"

const files: Readonly<Record<string, string>> = {
  "/index.html": "home",
  "/a b.txt": "text",
  "/app/index.php": "<?php",
  "/app/index.html": "app",
}
const directories: Readonly<Record<string, readonly string[]>> = {
  "": [],
  "/app": [],
  "/docs": ["Z <.txt", ".htaccess", "old"],
  "/docs/old": [],
  "/closed": [],
}

const root: DocumentRoot = {
  read: (path) => files[path],
  isForbidden: (path) => path === "/secret" || path === "/closed/",
  isDirectory: (path) => path.replace(/\/$/, "") in directories,
  list: (path) => directories[path.replace(/\/$/, "")] ?? [],
}

const get = (server: FileServerName, path: string, method = "GET") =>
  serveFile(server, root, { path, method } as WebRequest)

test.each<[FileServerName, string, number, string]>([
  ["go", "/?a=b#c", 200, "home"],
  ["go", "/a%20b.txt", 200, "text"],
  ["go", "/%", 404, "404 page not found"],
  ["go", "/secret", 403, "403 Forbidden"],
  ["httpd", "/closed/", 403, "don't have permission"],
  ["httpd", "/none/", 404, "was not found on this server"],
  ["httpd", "/app/", 200, "app"],
  ["httpd", "/app/index.php", 200, "<?php"],
  ["httpd", "/docs/old/", 200, '<h1>Index of /docs/old</h1>\n<ul><li><a href="/docs/"> Parent Directory</a>'],
  ["python", "/secret", 404, "File not found"],
  ["php", "/", 200, "home"],
  ["php", "/app/", 501, "running PHP is not simulated"],
  ["php", "/docs/", 403, "Forbidden"],
  ["tomcat", "/docs/", 404, "HTTP Status 404 – Not Found"],
])("%s answers %s with %i", (server, path, status, body) => {
  expect(get(server, path)).toMatchObject({ status, body: expect.stringContaining(body) })
})

test("a directory without its slash is redirected, with its query", () => {
  expect(["/docs", "/docs?a=b"].map((path) => get("go", path))).toMatchObject([
    { status: 301, headers: { location: "/docs/" } },
    { status: 301, headers: { location: "/docs/?a=b" } },
  ])
})

test("each server lists a directory in its own way", () => {
  const linksOf = (server: FileServerName) =>
    [...get(server, "/docs/").body.matchAll(/href="(.*?)"/g)].map(([, link]) => link)
  expect(linksOf("python")).toEqual([".htaccess", "old/", "Z%20%3C.txt"])
  expect(linksOf("httpd")).toEqual(["/", "Z%20%3C.txt", "old/"])
  expect(get("go", "/docs/").body).toContain(">Z &lt;.txt</a>")
})

test("only Python refuses other methods than GET and HEAD", () => {
  expect(
    [get("python", "/", "POST"), get("python", "/", "HEAD"), get("go", "/", "POST")].map(({ status }) => status),
  ).toEqual([501, 200, 200])
})
