-- The engine of old.lua as a script in Redis, where `bit` has 32 bits.
local t_us, player, seq, x, y, time_ms = unpack(ARGV)
local began_ms = redis.call('GET', 'began_ms')
if bit.tobit(math.floor(t_us / 1000) - began_ms) > bit.tobit(time_ms - began_ms + 5000) then return {'expired'} end
local number = math.floor(x / 100 + 0.5)
if tonumber(y) ~= 0 or number > 7 or math.abs(x - 100 * number) > 10 then return {'nothing'} end
if redis.call('HSETNX', KEYS[1], 't' .. number, seq) == 0 then return {'already', 't' .. number, 0} end
return {'found', 't' .. number, 10 + number}
