// jq's built-in functions: those on plain values, and those that are written in jq.
import { loadRe2 } from "../../../../core/base/re2.on-demand.ts"
import { base64, fromBase64 } from "../../../../core/base/base64.ts"
import { isObject, type Json } from "../../../../core/base/json.ts"
import { singleQuoted } from "../../quote.ts"
import { compiled } from "../patterns.ts"
import {
  bounded,
  compare,
  contains,
  deletePath,
  described,
  entriesOf,
  index,
  JqError,
  keysOf,
  setPath,
  toJson,
  toText,
  typeOf,
} from "./values.ts"

function text(value: Json): string {
  if (typeof value !== "string") throw new JqError(`${described(value)} is not a string`)
  return value
}

function number(value: Json): number {
  if (typeof value !== "number") throw new JqError(`${described(value)} number required`)
  return value
}

function array(value: Json): readonly Json[] {
  if (!Array.isArray(value)) throw new JqError(`${described(value)} is not an array`)
  return value
}

function fromJson(value: Json): Json {
  try {
    return JSON.parse(text(value)) as Json
  } catch {
    throw new JqError(`Cannot parse '${toText(value)}' as JSON`)
  }
}

function length(value: Json): number {
  if (typeof value === "boolean") throw new JqError(`${described(value)} has no length`)
  if (typeof value === "string") return Array.from(value).length
  return typeof value === "object" ? entriesOf(value ?? []).length : Math.abs(value)
}

function keys(value: Json): readonly Json[] {
  if (typeof value !== "object" || value === null) throw new JqError(`${described(value)} has no keys`)
  return entriesOf(value).map(([key]) => key)
}

/** Items with equal keys, in the order of the keys. */
function groups(items: Json, itemKeys: Json): Json {
  const pairs = array(items).map((item, i) => ({ item, key: index(itemKeys, i) }))
  const all: Json[][] = []
  pairs
    .toSorted((a, b) => compare(a.key, b.key))
    .forEach(({ item, key }, i, sorted) => {
      if (i === 0 || compare(sorted[i - 1]?.key ?? null, key) !== 0) all.push([])
      all.at(-1)?.push(item)
    })
  return all
}

/** The matches of a regular expression, as jq's `match` describes them. */
function matches(input: Json, source: Json, flags: Json): readonly Json[] {
  if (typeof input !== "string") throw new JqError(`${described(input)} cannot be matched, as it is not a string`)
  const letters = text(flags ?? "")
  if (/[^gi]/.test(letters)) throw new JqError(`the regular expression flags "${letters}" are not simulated`)
  const expression = compiled(text(source), letters.includes("i") ? loadRe2().CASE_INSENSITIVE : 0)
  if (!expression) throw new JqError(`${text(source)} is not a valid regex, or uses syntax that is not simulated`)
  const names = Object.entries(expression.namedGroups())
  const matcher = expression.matcher(input)
  const span = (group: number): Record<string, Json> => {
    const string = matcher.group(group)
    return { offset: matcher.start(group), length: string?.length ?? 0, string }
  }
  const found: Json[] = []
  while ((found.length === 0 || letters.includes("g")) && matcher.find()) {
    const captures = Array.from({ length: matcher.groupCount() }, (_, i) => ({
      ...span(i + 1),
      name: names.find(([, group]) => group === i + 1)?.[0] ?? null,
    }))
    found.push({ ...span(0), captures })
  }
  return found
}

const cell = (value: Json, quote: (text: string) => string): string => {
  if (typeof value === "object" && value !== null) throw new JqError(`${described(value)} is not valid in a csv row`)
  return typeof value === "string" ? quote(value) : value === null ? "" : toJson(value)
}

const tsvEscaped = (value: string): string =>
  value.replace(/[\\\t\n\r]/g, (character) => JSON.stringify(character).slice(1, -1))

export const formats: ReadonlyMap<string, (value: Json) => string> = new Map<string, (value: Json) => string>([
  ["text", toText],
  ["json", (value) => toJson(value)],
  ["base64", (value) => base64(toText(value))],
  ["base64d", decodeBase64],
  ["uri", (value) => encodeURIComponent(toText(value).replace(/\p{Surrogate}/gu, "\uFFFD"))],
  [
    "tsv",
    (row) =>
      array(row)
        .map((value) => cell(value, tsvEscaped))
        .join("\t"),
  ],
  [
    "csv",
    (row) =>
      array(row)
        .map((value) => cell(value, (each) => `"${each.replaceAll('"', '""')}"`))
        .join(","),
  ],
  [
    "sh",
    (words) =>
      [words]
        .flat()
        .map((value) => (typeof value === "string" ? singleQuoted(value) : toJson(value)))
        .join(" "),
  ],
])

function decodeBase64(value: Json): string {
  const digits = toText(value).replace(/=+$/, "")
  if (!/^[A-Za-z0-9+/]*$/.test(digits) || digits.length % 4 === 1)
    throw new JqError(`${described(value)} is not valid base64 data`)
  return fromBase64(digits.padEnd(Math.ceil(digits.length / 4) * 4, "="))
}

type Native = (input: Json, first: Json, second: Json) => Json

/** By name and number of arguments. */
export const natives: ReadonlyMap<string, Native> = new Map(
  Object.entries<Native>({
    "length/0": length,
    "type/0": typeOf,
    "keys_unsorted/0": keys,
    "keys/0": (value) => (isObject(value) ? keysOf(value) : keys(value)),
    "has/1": (value, key) => value !== null && keys(value).includes(key),
    "contains/1": (value, part) => {
      if (typeOf(value) === typeOf(part)) return contains(value, part)
      throw new JqError(`${described(value)} and ${described(part)} cannot have their containment checked`)
    },
    "tostring/0": toText,
    "tojson/0": (value) => toJson(value),
    "fromjson/0": fromJson,
    "tonumber/0": (value) => (typeof value === "number" ? value : number(fromJson(value))),
    "ascii_downcase/0": (value) => text(value).replace(/[A-Z]/g, (letter) => letter.toLowerCase()),
    "ascii_upcase/0": (value) => text(value).replace(/[a-z]/g, (letter) => letter.toUpperCase()),
    "startswith/1": (value, start) => text(value).startsWith(text(start)),
    "endswith/1": (value, end) => text(value).endsWith(text(end)),
    "trim/0": (value) => text(value).trim(),
    "join/1": (items, separator) => {
      const cells = entriesOf(items).map(([, item]) => cell(item, String))
      bounded({ length: cells.reduce((sum, each) => sum + each.length + text(separator).length, 0) })
      return cells.join(text(separator))
    },
    "index/1": (value, part) => {
      const at =
        typeof value === "string"
          ? value.indexOf(text(part))
          : array(value ?? []).findIndex((item) => compare(item, part) === 0)
      return at < 0 ? null : at
    },
    "floor/0": (value) => Math.floor(number(value)),
    "ceil/0": (value) => Math.ceil(number(value)),
    "round/0": (value) => Math.sign(number(value)) * Math.round(Math.abs(number(value))),
    "abs/0": (value) => Math.abs(number(value)),
    "sort/0": (items) => array(items).toSorted(compare),
    "reverse/0": (items) =>
      typeof items === "string" ? Array.from(items).toReversed().join("") : array(items ?? []).toReversed(),
    "setpath/2": (value, path, leaf) => setPath(value, array(path), leaf),
    "delpaths/1": (value, paths) =>
      array(paths)
        .toSorted((a, b) => compare(b, a))
        .reduce<Json>((rest, path) => deletePath(rest, array(path)), value),
    "error/0": (value) => {
      throw new JqError(value)
    },
    "_groups/1": groups,
    "_matches/2": matches,
  }),
)

export const prelude = `
def error(message): message | error;
def not: if . then false else true end;
def select(f): if f then . else empty end;
def map(f): [.[] | f];
def map_values(f): .[] |= f;
def recurse(f): ., (f | recurse(f));
def recurse: recurse(.[]?);
def values: select(. != null);
def nulls: select(. == null);
def strings: select(type == "string");
def numbers: select(type == "number");
def booleans: select(type == "boolean");
def arrays: select(type == "array");
def objects: select(type == "object");
def iterables: arrays, objects;
def scalars: select(type != "array" and type != "object");
def add: reduce .[] as $item (null; . + $item);
def first(f): limit(1; f);
def last(f): [f][-1:][];
def first: .[0];
def last: .[-1];
def nth($n): .[$n];
def isempty(f): [first(f)] == [];
def any(items; f): isempty(items | f | select(.)) | not;
def all(items; f): isempty(items | f | select(not));
def any(f): any(.[]; f);
def all(f): all(.[]; f);
def any: any(.);
def all: all(.);
def range($to): range(0; $to);
def in($object): . as $key | $object | has($key);
def IN(items): . as $value | any(items; . == $value);
def inside($whole): . as $part | $whole | contains($part);
def del(f): delpaths([path(f)]);
def getpath($path): reduce $path[] as $key (.; .[$key]);
def paths: path(..) | select(length > 0);
def paths(f): path(.. | select(f)) | select(length > 0);
def pick(f): . as $whole | reduce path(f) as $path (null; setpath($path; $whole | getpath($path)));
def to_entries: [keys_unsorted[] as $key | {$key, value: .[$key]}];
def from_entries: map({(.key // .name // .Key // .Name | tostring): (if has("value") then .value else .Value end)}) | add // {};
def with_entries(f): to_entries | map(f) | from_entries;
def group_by(f): _groups(map([f]));
def sort_by(f): [group_by(f)[][]];
def unique_by(f): group_by(f) | map(first);
def unique: unique_by(.);
def min_by(f): sort_by(f) | first;
def max_by(f): sort_by(f) | last;
def min: sort | first;
def max: sort | last;
def flatten($depth): map(if type == "array" and $depth > 0 then flatten($depth - 1)[] else . end);
def flatten: flatten(1e9);
def walk(f): if type == "array" then map(walk(f)) elif type == "object" then map_values(walk(f)) end | f;
def split($separator): . / $separator;
def ltrimstr($start): if type == "string" and startswith($start) then .[$start | length:] end;
def rtrimstr($end): if type == "string" and endswith($end) then .[:length - ($end | length)] end;
def match($pattern; $flags): _matches($pattern; $flags)[];
def match($pattern): match($pattern; null);
def test($pattern; $flags): _matches($pattern; $flags) != [];
def test($pattern): test($pattern; null);
def _named: [.captures[] | select(.name) | {(.name): .string}] | add // {};
def capture($pattern; $flags): match($pattern; $flags) | _named;
def capture($pattern): capture($pattern; null);
def scan($pattern): match($pattern; "g") | if .captures == [] then .string else [.captures[].string] end;
def sub($pattern; replacement; $flags): reduce (_matches($pattern; $flags) | reverse[]) as $match
  (.; .[:$match.offset] + ($match | _named | replacement) + .[$match.offset + $match.length:]);
def sub($pattern; replacement): sub($pattern; replacement; null);
def gsub($pattern; replacement; $flags): sub($pattern; replacement; $flags + "g");
def gsub($pattern; replacement): sub($pattern; replacement; "g");
def env: $ENV;
`
