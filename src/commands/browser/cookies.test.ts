import { expect, it } from "vitest"
import { parseUrl, type Url } from "../../machine/terminal/network/http.ts"
import { cookieHeader, withCookies } from "./cookies.ts"

const url = (text: string): Url => parseUrl(text) as Url

it.each([
  ["a=1", "http://www.shop.example:81/cart/x", "a=1"],
  ["a=1", "http://www.shop.example/carts", ""],
  ["a=1; Path=/", "http://shop.example/", ""],
  ["a=1; Path=/; Domain=shop.example", "http://api.shop.example/", "a=1"],
  ["a=1; Path=/; Domain=other.example", "http://other.example/", ""],
  ["a=1; Secure", "http://www.shop.example/cart", ""],
  ["a=1\na=2; Max-Age=0", "http://www.shop.example/cart", ""],
  ["a=1; Expires=Thu, 01 Jan 1970 00:00:00 GMT, b=x=y", "http://www.shop.example/cart", "b=x=y"],
])("after %j, sends to %s: %j", (header, target, expected) => {
  const jar = withCookies([], header, url("https://www.shop.example/cart/add"), 100)
  expect(cookieHeader(jar, url(target), 100)).toBe(expected)
})
