// Renders openapi.yaml as Markdown, so that the search and the link check cover it like any other page.
import { slug } from "github-slugger";
import type { MarkdownRenderer } from "vitepress";
import { parse } from "yaml";
import { read } from "./repository.js";

const PLACEHOLDER = "<!-- openapi.yaml -->";

interface Described {
  $ref?: string;
  description?: string;
}

interface Schema extends Described {
  type?: string | string[];
  enum?: string[];
  "x-extensible-enum"?: string[];
  default?: string | number | boolean;
  minimum?: number;
  maximum?: number;
  maxItems?: number;
  deprecated?: boolean;
  required?: string[];
  properties?: Record<string, Schema>;
  items?: Schema;
  allOf?: Schema[];
  oneOf?: Schema[];
  anyOf?: Schema[];
}

interface Parameter extends Described {
  name: string;
  in: string;
  required?: boolean;
  schema: Schema;
}

interface Message extends Described {
  headers?: Record<string, Described>;
  content?: Record<string, { schema?: Schema; example?: unknown }>;
}

interface Operation extends Described {
  summary: string;
  parameters?: Parameter[];
  requestBody?: Message;
  responses: Record<string, Message>;
}

/** A HEAD is always the GET without its body, so the page leaves it out. */
const METHODS = ["get", "put", "post", "patch", "delete"] as const;

interface Api {
  info: { description: string };
  paths: Record<string, Partial<Record<(typeof METHODS)[number], Operation>> & { parameters?: Parameter[] }>;
  components: Record<string, Record<string, Described>> & { schemas: Record<string, Schema> };
}

const api = parse(read("server/src/main/resources/io/quorate/http/openapi.yaml")) as Api;

export function httpReference(markdown: MarkdownRenderer): void {
  markdown.core.ruler.before("normalize", "http-reference", (state) => {
    state.src = state.src.replace(PLACEHOLDER, page);
  });
}

function page(): string {
  const operations = Object.entries(api.paths).flatMap(([path, item]) =>
    METHODS.flatMap((method) => {
      const operation = item[method];
      return operation ? operationSection(`${method.toUpperCase()} ${path}`, operation, item.parameters ?? []) : [];
    }),
  );
  const schemas = Object.entries(api.components.schemas).flatMap(([name, schema]) => schemaSection(name, schema));
  return ["## All requests", api.info.description, "## Operations", ...operations, "## Schemas", ...schemas].join(
    "\n\n",
  );
}

function operationSection(title: string, operation: Operation, shared: Parameter[]): string[] {
  const parameters = [...shared, ...(operation.parameters ?? [])]
    .map(resolved)
    .map((parameter) => [
      nameOf(parameter.name, parameter.required === true),
      parameter.in,
      typeOf(parameter.schema),
      parameter.description ?? resolved(parameter.schema).description ?? "",
    ]);
  const responses = Object.entries(operation.responses).map(([status, listed]) => {
    const response = resolved(listed);
    const headers = Object.keys(response.headers ?? {}).map(code);
    return [status, response.description ?? "", bodyOf(response), headers.join(", ")];
  });
  const body = operation.requestBody && resolved(operation.requestBody);
  return [
    `### ${title}`,
    `${operation.summary}.`,
    operation.description ?? "",
    table(["Parameter", "In", "Type", "Meaning"], parameters),
    body ? `**Request body:** ${bodyOf(body)}. ${body.description ?? ""}` : "",
    exampleOf("request", body),
    table(["Status", "Meaning", "Body", "Headers"], responses),
    exampleOf("response", resolved(operation.responses["200"] ?? {})),
  ];
}

function schemaSection(name: string, schema: Schema): string[] {
  const fields = table(["Field", "Type", "Meaning"], fieldsOf(schema, ""));
  const type = schema.type === "object" ? "" : `Type: ${typeOf(schema)}.`;
  return [`### ${name}`, schema.description ?? "", type, fields];
}

/** One row for each field. The fields of nested objects follow their parent, as in `zones[].name`. */
function fieldsOf(schema: Schema, prefix: string): string[][] {
  const own = Object.entries(schema.properties ?? {}).flatMap(([name, field]) => [
    [
      nameOf(prefix + name, schema.required?.includes(name) === true),
      typeOf(field),
      (field.deprecated ? "Deprecated. " : "") + (field.description ?? ""),
    ],
    ...fieldsOf(field, `${prefix}${name}.`),
  ]);
  const ofItems = schema.items ? fieldsOf(schema.items, prefix.replace(/\.?$/, "[].")) : [];
  return [...own, ...ofItems, ...(schema.allOf ?? []).flatMap((part) => fieldsOf(part, prefix))];
}

function typeOf(schema: Schema): string {
  if (schema.$ref !== undefined) {
    const name = schema.$ref.replace(/.*\//, "");
    return `[${name}](#${slug(name)})`;
  }
  const values = schema.enum ?? schema["x-extensible-enum"];
  const alternatives = values?.map(code) ?? [schema.type ?? (schema.oneOf ?? schema.anyOf ?? []).map(typeOf)].flat();
  const type = schema.items ? `list of ${typeOf(schema.items)}` : alternatives.join(values ? ", " : " or ");
  const limits = Object.entries({
    "at least": schema.minimum,
    "at most": schema.maximum ?? schema.maxItems,
    default: schema.default,
  }).flatMap(([label, value]) => (value === undefined ? [] : [`${label} ${value}`]));
  return schema.allOf?.map(typeOf).join(" and ") ?? [type, ...limits].join(", ");
}

function bodyOf(message: Message): string {
  return Object.entries(message.content ?? {})
    .map(([type, { schema }]) => (schema && type.endsWith("json") ? typeOf(schema) : code(type)))
    .join(" or ");
}

function exampleOf(kind: "request" | "response", message: Message | undefined): string {
  const example = message?.content?.["application/json"]?.example;
  return example === undefined ? "" : `An example of a ${kind}:\n\n~~~json\n${JSON.stringify(example)}\n~~~`;
}

function resolved<T extends Described>(part: T): T {
  const [kind = "", name = ""] = part.$ref?.split("/").slice(2) ?? [];
  return { ...api.components[kind]?.[name], ...part };
}

function nameOf(name: string, isRequired: boolean): string {
  return code(name) + (isRequired ? "&nbsp;\\*" : "");
}

function code(text: string): string {
  return `\`${text}\``;
}

function table(head: string[], rows: string[][]): string {
  const line = (cells: string[]) =>
    `| ${cells.map((cell) => cell.replace(/\s+/g, " ").replaceAll("|", "\\|")).join(" | ")} |`;
  return rows.length === 0 ? "" : [head, head.map(() => "---"), ...rows].map(line).join("\n");
}
