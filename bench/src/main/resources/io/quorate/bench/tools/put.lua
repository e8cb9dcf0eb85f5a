-- Writes 64 bytes to keys at random. Arguments: w, keys.
local puts = {}

function init(args)
  for key = 0, tonumber(args[2]) - 1 do
    local path = string.format("/v1/kv/key-%04d?w=%s", key, args[1])
    puts[#puts + 1] = wrk.format("PUT", path, nil, string.rep("x", 64))
  end
end

function request()
  return puts[math.random(#puts)]
end
