/** Where the MCP servers are on the REST port (spec 33 §4, spec 36 §8). */
const MCP_PATHS = ['/mcp/cluster', '/mcp/processes'] as const;
export type McpPath = (typeof MCP_PATHS)[number];

export function isMcpPath(path: string): path is McpPath {
  return MCP_PATHS.some((each) => each === path);
}
