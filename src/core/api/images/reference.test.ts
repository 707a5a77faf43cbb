import { expect, it } from "vitest"
import { parseReference } from "./reference.ts"

const lowercase = "repository name must be lowercase"
const invalid = "invalid reference format"

it.each([
  ["nginx", "docker.io/library/nginx:latest"],
  ["index.docker.io/nginx:1.27", "docker.io/library/nginx:1.27"],
  ["someuser/shop:V1", "docker.io/someuser/shop:V1"],
  ["SomeUser/shop", "SomeUser/shop:latest"],
  ["Registry.Example.com:5000/shop", "Registry.Example.com:5000/shop:latest"],
  ["[::1]:5000/shop", "[::1]:5000/shop:latest"],
  ["my_registry.lan/shop", "my_registry.lan/shop:latest"],
  ["Nginx", `${invalid}: repository name (library/Nginx) must be lowercase`],
  ["SomeUser/Shop", `${invalid}: repository name (Shop) must be lowercase`],
  ["YOUR_USER/shop", lowercase],
  ["$REGISTRY/shop", invalid],
  ["<name>.azurecr.io/shop", invalid],
  ["https://example.com/shop", invalid],
  ["nginx:", invalid],
  ["nginx@", invalid],
  ["nginx:1:2", invalid],
  ["a".repeat(256), "repository name must not be more than 255 characters"],
])("parses %s", (text, expected) => {
  const reference = parseReference(text)
  expect("error" in reference ? reference.error : reference.full).toBe(expected)
})
